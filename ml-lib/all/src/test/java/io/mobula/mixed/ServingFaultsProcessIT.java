package io.mobula.mixed;

import io.mobula.api.Mobula;
import io.mobula.mixed.FaultyService.Fault;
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

/** The long form of the faults in {@link ServingWorkload}: each kind of replica gets each fault. {@code -Dtests.faults.minutes} repeats that. */
@Isolated
@Tag("slow")
class ServingFaultsProcessIT {
    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void servicesRecoverFromFaultsOfTheirCode(@TempDir Path folder) throws Exception {
        List<Fault> all = List.of(Fault.values());
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("tests.faults.minutes", 0));
        try (var cluster = new FaultyCluster();
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula).http(0)) {
            do FaultyService.drawFaults(serve, folder, Map.of(Kind.JAVA, all, Kind.PYTHON, all, Kind.SERVER, all));
            while (System.nanoTime() - endNanos < 0);
        }
    }
}
