package io.mobula.build;

import io.mobula.build.Stages.AfterFailure;
import io.mobula.build.TestRuns.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** {@code mobula verify}: reads the options, and runs the stages that they choose. */
final class Verify {
    private static final String HELP = """
            Usage: mobula verify [--continue] [--full | --long | --drills | --part [NAME] | --all]
                   mobula verify --network | --delivery | --clients [NAME ...] | --browser | --python | --models [NAME ...]

            Compiles everything and runs the unit tests, also those of the architecture and of earlier programs and stored data.

                  --full      Also check the format, run Error Prone and the other linters, build the site, and run the simulations
                              and the tests with clusters and processes. Run it before a commit.
                  --long      Like --full, with the slow tests and longer searches. Run it after a change to how nodes talk or recover.
                  --part      Run only one part of the slowest tests. Without a name, the day of the last commit chooses it:
                                runtime    killed nodes, TLS, and three control nodes
                                networks   long searches for races, and --network
                                libraries  killed sweeps, training runs and deployments
                                pipelines  killed workflows, tables, and very large values
                                drills     killed clusters under tasks, sweeps and deployments
                                pipeline-drills
                                           killed clusters under workflows and triggers, and searches for wrong results
                                console    the control API, backups, the demo, the guides, and --browser
                                models     --models and --python
                                delivery   --delivery, --clients, mobula site --java, and accounts for projects. As root, it
                                           makes two accounts, and removes them afterwards
                                machines   hosts over SSH, Slurm, the image, and pods on Kubernetes. It needs root
                              The part upgrade moves clusters to a later release under load. It needs the history of this repository.
                  --drills    Run the parts upgrade, drills, pipeline-drills and console.
                  --all       Run --full with the larger sizes of --long, and then every part, also after a failure. Run it
                              before a release.
                  --continue  Continue after a stage that failed, and also test the modules that use one with a failed test.

                  --network   Run only the tests of faulty networks: partitions, firewalls, delay and replaced hosts. They need Linux.
                  --delivery  Test only what users receive: the archive, the wheel, and the Maven artifacts in a project of its own.
                  --clients   Test only the control API, the exports of sweeps and the lineage events, with clients that others
                              have written. It needs Python 3 and PyPI. The names are fuzz, python, ray, traces, exports,
                              lineage, prometheus and alerts.
                  --browser   Test only the dashboard, in a browser against a cluster. It needs Chromium.
                  --python    Run only the tests with real Python models, MLflow, notebooks and llama.cpp. It downloads 7 GB.
                  --models    Check and test only the examples in examples/models, and the optional modules with large native
                              libraries; with names, only the modules in these folders. It downloads their libraries and models.
            """;

    private Verify() {}

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (Help.printIfAsked(words, HELP)) return;
        var rest = new ArrayList<>(words);
        boolean continues = rest.removeIf("--continue"::equals);
        String mode = rest.isEmpty() ? "" : rest.removeFirst();
        int maxNames = switch (mode) {
            case "--models", "--clients" -> rest.size();
            case "--part" -> 1;
            default -> 0;
        };
        for (int i = 0; i < rest.size(); i++)
            if (i >= maxNames || rest.get(i).startsWith("-"))
                throw Help.refusal("verify", "Cannot use " + rest.get(i) + " after " + mode);

        AfterFailure afterFailure = continues || mode.equals("--all") ? AfterFailure.CONTINUE : AfterFailure.SKIP;
        var stages = new Stages(afterFailure, System.out);
        Size size = mode.isEmpty() || mode.equals("--full") ? Size.USUAL : Size.LONG;
        var tests = new TestRuns(checkout, stages, size, afterFailure);
        run(checkout, mode, rest, new Checks(checkout, stages, tests), new SlowTests(checkout, stages, tests));
        stages.finish();
        if (mode.isEmpty()) IO.println("The linters and the tests with clusters run with: ./mobula verify --full");
    }

    private static void run(Checkout checkout, String mode, List<String> names, Checks checks, SlowTests slow) {
        switch (mode) {
            case "" -> checks.unitTests();
            case "--full", "--long" -> checks.all(List.of());
            case "--part" -> slow.run(names.isEmpty() ? partOfCommit(checkout) : Part.named(names.getFirst()));
            case "--drills" ->
                List.of(Part.UPGRADE, Part.DRILLS, Part.PIPELINE_DRILLS, Part.CONSOLE)
                        .forEach(slow::run);
            case "--all" -> {
                checks.all(List.of("-DexcludedGroups=slow")); // The parts run those, one at a time.
                for (Part part : Part.values()) slow.run(part);
            }
            case "--network" -> slow.networksIfPossible();
            case "--delivery" -> slow.delivery();
            case "--clients" -> slow.clients(names);
            case "--browser" -> slow.browser();
            case "--python" -> slow.pythonModels();
            case "--models" -> slow.javaModels(names);
            default -> throw Help.refusal("verify", "Unknown option " + mode);
        }
    }

    private static Part partOfCommit(Checkout checkout) {
        Part part = Part.ofLastCommit(checkout);
        IO.println("The day of this commit chooses the part " + part + ". The parts take turns: " + Part.IN_TURN + ".");
        return part;
    }
}
