package io.mobula.mixed;

import io.mobula.api.Mobula;
import io.mobula.mixed.FaultyBank.Language;
import io.mobula.mixed.FaultyService.Kind;
import io.mobula.serve.Serve;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The long form of the faults in {@link MixedWorkloadProcessIT}: each kind of key and of replica gets each fault. {@code -Dtests.faults.minutes} repeats that. */
@Isolated
@Tag("slow")
class UserFaultsProcessIT {
    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void keysAndServicesRecoverFromFaultsOfTheirCode(@TempDir Path folder) throws Exception {
        List<Fault> all = List.of(Fault.values());
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("tests.faults.minutes", 0));
        try (var cluster = new FaultyCluster();
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula).http(0)) {
            do {
                FaultyBank.drawFaults(cluster, mobula, folder, Map.of(Language.JAVA, all, Language.PYTHON, all));
                FaultyService.drawFaults(serve, folder, Map.of(Kind.JAVA, all, Kind.PYTHON, all, Kind.SERVER, all));
            } while (System.nanoTime() - endNanos < 0);
        }
    }
}
