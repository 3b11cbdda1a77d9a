package io.mobula.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.FolderFile;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.StepFiles;
import io.mobula.workflow.VersionedFolder;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Measures how soon one new file in a large versioned folder starts its step, in an embedded program. */
final class NewFiles {
    private static final Benchmark STARTED = Benchmark.millis(
            "folders, new file starts its step",
            "commit beside 200,000 processed files in 10,000 folders, and refresh, until the step begins");
    static final Part PART = new Part(List.of(STARTED), (bench, results) -> measure(bench.timing(), results));

    private static final int FILES = 200_000;
    private static final int FILES_PER_FOLDER = 20;

    /** A class of its own, so that a step need not initialise the list of benchmarks. */
    private static final class Work {
        static final Workflow<Void, Void> WORKFLOW = Workflow.define(
                "files",
                Void.class,
                (w, _) -> w.task("each")
                        .produces(Asset.named("outputs").partitions(Partitions.files("inputs", "/*")))
                        .run(() -> {
                            long nowNanos = System.nanoTime();
                            StepFiles files = StepFiles.current();
                            if (!files.key().endsWith(".new")) return;
                            Files.writeString(files.out().resolve(files.key()), Long.toString(nowNanos));
                        }));
    }

    private NewFiles() {}

    private static void measure(Timing timing, Results results) throws IOException, InterruptedException {
        int count = timing.size(FILES, 10);
        try (DiskFolder folder = DiskFolder.create();
                Mobula mobula = Mobula.connect(
                        ConnectOptions.embedded().withDirectory(folder.path().resolve("mobula")))) {
            Assets assets = Assets.on(mobula);
            ArtifactStore store = ArtifactStore.folder(folder.path().resolve("store"));
            VersionedFolder inputs = assets.folder(Asset.named("inputs"), store);
            // To prepare them quickly, the earlier files are equal, lie in small folders, and have no outputs.
            Path sample = Files.writeString(folder.path().resolve("sample"), "sample");
            FolderFile stored = FolderFile.save(store, "sample", sample);
            inputs.commit("", change -> {
                for (int i = 0; i < count; i++)
                    change.add(new FolderFile(i / FILES_PER_FOLDER + "/" + i, stored.sha256(), stored.sizeBytes()));
            });
            Workflows.on(mobula).register(Work.WORKFLOW);
            refresh(assets);
            for (int i = 0; i < timing.repeats(); i++) {
                String name = i + ".new";
                Files.writeString(sample, name);
                long startNanos = System.nanoTime();
                inputs.commit("", change -> change.put(name, sample));
                refresh(assets);
                byte[] begunNanos =
                        assets.folder("outputs").orElseThrow().snapshot().bytes(name);
                results.add(STARTED, (Long.parseLong(new String(begunNanos, UTF_8)) - startNanos) / 1e6);
            }
        }
    }

    private static void refresh(Assets assets) throws IOException, InterruptedException {
        RefreshStatus status = assets.refresh("outputs");
        if (status.state() != RefreshStatus.State.SUCCEEDED) throw new IOException("The refresh has failed: " + status);
    }
}
