package io.mobula.cli.slurm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real Slurm with four machines and the built product. The script {@code src/test/slurm/lab} describes it. */
final class SlurmLab implements AutoCloseable {
    /** The folder of each user's cluster. A shell or Slurm would change this name. */
    static final String FOLDER = "it's $(odd) %j";

    private final Process lab = new ProcessBuilder("src/test/slurm/lab", "../..", "sh", "-c", "echo ready && cat")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();

    SlurmLab() throws IOException {
        assertEquals("ready", lab.inputReader().readLine());
    }

    /** Copies a file or a folder of this machine to a path of the lab. */
    void copy(Path source, String target) throws IOException, InterruptedException {
        String root = "/proc/" + lab.children().findFirst().orElseThrow().pid() + "/root";
        var copy = new ProcessBuilder("cp", "-r", source.toString(), root + target);
        assertEquals(0, copy.inheritIO().start().waitFor());
    }

    /** A user on the login machine. */
    final class User {
        private final String name;

        User(String name) {
            this.name = name;
        }

        /** Runs a script in the user's home, and returns its output. */
        @CanIgnoreReturnValue
        String run(String script) throws IOException, InterruptedException {
            String inside =
                    Long.toString(lab.children().findFirst().orElseThrow().pid());
            var command = new ArrayList<>(List.of("nsenter", "--target", inside, "--net", "--uts", "--pid", "--mount"));
            command.addAll(List.of(
                    "setpriv", "--reuid", name, "--regid=100", "--clear-groups", "bash", "-ec", "cd; " + script));
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().clear();
            builder.environment()
                    .putAll(Map.of(
                            "PATH", "/run/lab/product:/usr/bin:/bin",
                            "HOME", "/run/lab/" + name,
                            "SLURM_CONF", "/run/lab/slurm.conf",
                            "MOBULA_JDK", System.getProperty("java.home"),
                            "MOBULA_DIR", "/run/lab/" + name + "/" + FOLDER,
                            "MOBULA_DURABLE_MIN_FREE", "0",
                            "MOBULA_EXECUTOR_SPARES", "0",
                            "MOBULA_NODE_FLAGS", "[\"-XX:TieredStopAtLevel=1\"]"));
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            assertEquals(0, process.waitFor(), script + ": " + output);
            return output;
        }

        void write(String file, String text) throws IOException, InterruptedException {
            run("printf %s " + ShellWords.quote(text) + " >" + file);
        }

        /** Returns the job's id. */
        String submit(String options, String script) throws IOException, InterruptedException {
            return run("sbatch --parsable " + options + " --wrap " + ShellWords.quote(script));
        }

        /** Waits until the job has printed the text, and returns all its output. Fails if the job ends without it. */
        @CanIgnoreReturnValue
        String await(String job, String text) throws IOException, InterruptedException {
            for (; ; Thread.sleep(1_000)) {
                boolean hasEnded = run("squeue --noheader --jobs " + job).isEmpty();
                String output = run("cat slurm-" + job + ".out || true");
                if (output.contains(text)) return output;
                assertFalse(hasEnded, output);
            }
        }

        void awaitNoJobs() throws IOException, InterruptedException {
            while (!run("squeue --noheader --me").isEmpty()) Thread.sleep(1_000);
        }
    }

    @Override
    public void close() throws IOException {
        lab.getOutputStream().close();
        var _ = lab.onExit().join();
    }
}
