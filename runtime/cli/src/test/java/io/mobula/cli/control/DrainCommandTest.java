package io.mobula.cli.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.job.Target;
import io.mobula.cli.text.Console;
import io.mobula.report.ClusterStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrainCommandTest {
    /** Accepts every request and does nothing. */
    private static final ControlSource CONTROL = new ControlSource() {
        private final ControlReport report =
                new ControlReport("right", 1, List.of(new ControlReport.Keeper("right", "h:3", "a", true, 9, 0)));

        @Override
        public ControlReport report(Target target) {
            return report;
        }

        @Override
        public ControlReport change(Target target, List<String> add, List<String> remove) {
            return report;
        }

        @Override
        public ControlReport transfer(Target target, String node) {
            return report;
        }

        @Override
        public ControlReport drain(Target target, String node, Aim aim, Duration limit) {
            return report;
        }

        @Override
        public ControlReport undrain(Target target, String node) {
            return report;
        }
    };

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path dir;

    private static ClusterStatus status(ClusterStatus.Node... nodes) {
        return new ClusterStatus("3f2a", List.of(nodes), List.of());
    }

    private static ClusterStatus.Node node(int incarnation, String leaving) {
        return new ClusterStatus.Node(
                "right",
                2,
                incarnation,
                "h:2",
                false,
                0,
                4,
                0,
                1,
                0,
                0,
                0,
                1_000,
                leaving,
                Optional.empty(),
                "0.1.0",
                List.of());
    }

    /** Drains a node of a cluster whose status requests return these answers in turn. Returns the exit code. */
    private int drain(ClusterStatus... looks) throws IOException {
        Files.writeString(dir.resolve("token"), "secret\n");
        var each = List.of(looks).iterator();
        Services usual = Services.installed();
        var services = new Services(
                usual.nodes(),
                () -> _ -> each.next(),
                usual.jobs(),
                usual.actors(),
                usual.explain(),
                () -> CONTROL,
                () -> {
                    throw new IllegalStateException("there is no audit log");
                },
                usual.memory(),
                usual.sim(),
                List::of);
        return Main.run(
                services, Console.plain(out, err), "drain", "right", "--address", "h:1", "--dir", dir.toString());
    }

    @Test
    void aNodeThatIsGoneHasLeft() throws Exception {
        assertEquals(0, drain(status(node(1, "")), status(node(1, "nothing")), status()));
        assertEquals("right has left the cluster.\n", out.toString());
    }

    @Test
    void aNodeThatCameBackIsNotDrained() throws IOException {
        assertEquals(1, drain(status(node(1, "")), status(node(1, "2 tasks")), status(node(2, ""))));
        String told = err.toString();
        assertTrue(told.contains("To drain it, run `mobula drain right` again"), told);
    }
}
