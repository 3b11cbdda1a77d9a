package io.mobula.examples.finetuning;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.djl.Djl;
import io.mobula.djl.ModelState;
import io.mobula.examples.finetuning.Main.Epoch;
import io.mobula.train.Progress;
import io.mobula.train.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FineTuningProcessIT {
    private static Result<ModelState> embedded;

    @BeforeAll
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    static void fineTuneInThisJvm() throws IOException {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            embedded = Main.fineTune(mobula, Main.trainer(), Main.download());
        }
    }

    @Test
    void fineTuningChangesThePretrainedWeightsAndRaisesTheAccuracy() throws IOException {
        double before = embedded.reports()
                .get(Main.FROZEN_EPOCHS - 1)
                .first(Epoch.class)
                .accuracy();
        double after = embedded.reports().getLast().first(Epoch.class).accuracy();
        assertTrue(before > 0.8 && after > 0.95 && after > before + 0.03, before + " before, " + after + " after");

        try (NDManager manager = Djl.engine().newBaseManager()) {
            NDList file = NDList.decode(manager, Files.readAllBytes(Main.download()));
            float[] pretrained = file.get("conv1.weight").toFloatArray();
            float[] tuned = embedded.value().values(embedded.value().names().getFirst());
            assertFalse(Arrays.equals(pretrained, tuned));
            assertArrayEquals(pretrained, tuned, 0.1f);
        }
    }

    @Test
    void aClusterThatLosesAWorkerReachesTheSameParameters(@TempDir Path folder) throws Exception {
        String java = ProcessHandle.current().info().command().orElseThrow();
        var up = new ProcessBuilder(java, "-cp", System.getProperty("tests.product"), "io.mobula.cli.Main", "cluster");
        up.command().addAll(Arrays.asList("up", "--foreground", "--until-stdin-ends", "--nodes", "2", "--dir"));
        up.command().add(folder.toString());
        Process cluster = up.redirectErrorStream(true).start();
        try (Mobula mobula =
                Mobula.connect(ConnectOptions.to(addressOf(cluster)).withDirectory(folder))) {
            var killing = Main.trainer().onProgress(progress -> {
                if (progress.equals(new Progress.Committed(Main.FROZEN_EPOCHS + 1))) killJobsOfOneNode(cluster);
            });
            Result<ModelState> result = Main.fineTune(mobula, killing, Main.download());
            assertEquals(1, result.restarts());
            for (String name : embedded.value().names())
                assertArrayEquals(embedded.value().values(name), result.value().values(name), name);
        } finally {
            cluster.getOutputStream().close();
            assertTrue(cluster.waitFor(1, TimeUnit.MINUTES), "The cluster has not ended");
        }
    }

    private static String addressOf(Process cluster) {
        return cluster.inputReader()
                .lines()
                .filter(line -> line.contains("MOBULA_ADDRESS="))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The cluster did not start"))
                .replaceFirst(".*MOBULA_ADDRESS=(\\S+).*", "$1");
    }

    private static void killJobsOfOneNode(Process cluster) {
        cluster.children().findFirst().orElseThrow().children().forEach(ProcessHandle::destroyForcibly);
    }
}
