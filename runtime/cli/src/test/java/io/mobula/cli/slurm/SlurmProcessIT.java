package io.mobula.cli.slurm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Needs root, and Debian's slurmctld, slurmd, slurm-client and munge. */
@Tag("slow")
@Tag("machines")
@Timeout(600)
class SlurmProcessIT {
    /** Each trial saves one checkpoint after another, and ends only in a later allocation. */
    private static final String SWEEP = """
            import io.mobula.api.*;
            import io.mobula.tune.*;

            record Config(@Choice({0, 1, 2}) int number) {}

            record Score(double steps) {}

            static void train(Config config, Trial<Score> trial) throws Exception {
                int[] state = trial.checkpoint(int[].class).orElseGet(() -> new int[20_000]);
                Path saved = Path.of(System.getenv("HOME"), "saved-" + config.number());
                if (state[0] != trial.iteration() || state[0] < saved.toFile().length())
                    throw new AssertionError("A checkpoint was lost");
                do {
                    state[0]++;
                    state[1] = config.number();
                    trial.report(new Score(state[0]), state);
                    Files.writeString(saved, ".", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    if (state[0] == 3) IO.println("saving " + config.number());
                } while (System.getenv("SLURM_JOB_ID").equals("1"));
            }

            static void main() {
                try (Mobula mobula = Mobula.connect()) {
                    IO.println("capacity " + mobula.cluster().capacity());
                    Results<Config, Score> results = Tuner.over(SearchSpace.of(Config.class))
                            .maximize(Score::steps)
                            .search(Search.grid())
                            .resume()
                            .fit(mobula, "long", (config, trial) -> train(config, trial));
                    IO.println("failures: " + results.failures());
                }
            }
            """;

    @Test
    void aSweepThatEndsDuringItsCheckpointsContinuesOnOneOtherMachine() throws Exception {
        try (var lab = new SlurmLab()) {
            var ann = lab.new User("ann");
            ann.write("Endless.java", SWEEP);
            String sweep = "mobula slurm mobula run Endless.java";
            String first = ann.submit("--nodelist=m[1-3] --nodes=3 --gpus=4 --mem=2G", sweep);
            ann.await(first, "3 nodes, 3 CPUs, 4 GPUs");
            ann.await(ann.submit("--nodelist=m4", sweep), "job 1 runs a cluster from");
            for (int trial = 0; trial < 3; trial++) ann.await(first, "saving " + trial);

            ann.run("scancel " + first);
            String next = ann.submit("--nodelist=m4", sweep + "; echo exit $?");

            String output = ann.await(next, "exit 0");
            assertTrue(output.contains("failures: []"), output);
        }
    }

    @Test
    void twoUsersShareAMachineAndTheAutoscalersJobsEndWithTheirCluster() throws Exception {
        try (var lab = new SlurmLab()) {
            var ann = lab.new User("ann");
            var ben = lab.new User("ben");
            String bens = ben.submit("--nodelist=m1", "mobula slurm");
            ann.write("work", """
                    echo "arguments: $*"
                    mobula autoscale --provider slurm --min 1 --max 1 --set cpus-per-task=3 --set mem=2G --set gpus=1 --set exclude=m1 &
                    until grep -qs 'is up at' "$MOBULA_DIR/logs/auto-1.log"; do kill -0 $! || exit; sleep 1; done
                    mobula status
                    last() { squeue --me --noheader --format=%A --sort=i | tail -n 1; }
                    first=$(last)
                    scancel --batch --signal=TERM $first # as before a time limit; a new job replaces it
                    until [ $(last) -gt $first ]; do sleep 1; done
                    exit 7
                    """);
            String anns = ann.submit("--nodelist=m1", "mobula slurm sh work --dir '$(odd)'; echo exit $?");

            ben.await(bens, "Mobula is up");
            String output = ann.await(anns, "exit 7");
            assertTrue(output.contains("arguments: --dir $(odd)"), output);
            assertTrue(output.matches("(?s).*auto-1 [^\n]* m[2-4]:\\d+ [^\n]*0/3 .*"), output);
            ann.awaitNoJobs();
            assertTrue(ann.run("cat */logs/auto-1.log").contains("is being terminated"));
            assertEquals(SlurmLab.FOLDER + "/logs/auto-1.job.log", ann.run("ls */logs/*.job.log"));

            assertTrue(ben.run("mobula ui --url").startsWith("https://m1:"));
            assertTrue(ben.run("! MOBULA_TOKEN=wrong mobula status").contains("TOKEN_REFUSED"));
            assertTrue(ben.run("! mobula cluster up").contains("scancel " + bens));
        }
    }
}
