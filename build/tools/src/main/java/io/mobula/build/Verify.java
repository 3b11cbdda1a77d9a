package io.mobula.build;

import io.mobula.build.VerifyOptions.Flag;
import io.mobula.build.VerifyOptions.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code mobula verify}: chooses checks, builds once, runs them from one queue, and says what it has left out. */
final class Verify {
    private static final String HELP = """
            Usage: mobula verify [SELECTION] [OPTION ...] [-DNAME=VALUE ...]

            Builds Mobula, and runs tests and linters. The output of each is in target/verify.

            Selections:
              --unit       The unit tests, also those of the architecture and of stored data. This is the default.
              --changed    The linters for the changed files, the tests of their modules, and the tests that name such a file.
              --affected   Like --changed, with all tests of the modules that use a changed module.
              --ci         All tests but the slow ones, the linters for the changed files, and a share of the
                           slow tests. A test that lacks a program fails. .ci/run installs the programs, and runs this.
                           The Python package is tested with the oldest and the newest Python, and not with the machine's.
              --full       All tests but the slow ones, and the linters for all files outside examples/models.
              --long       Like --full, with longer searches, and the slow tests that need no large installation.
              --slow       All parts of the slow tests.
              --all        Like --long, with all parts and the Pythons of --ci. Run it before a release.
              --part [NAME ...]
                           These parts of the slow tests. Without a name, the share that --ci would run.
                             upgrade    the last release is upgraded to this build. It needs the history of this repository
                             runtime    killed nodes, TLS, and three control nodes
                             networks   long searches for races, and --network
                             libraries  killed sweeps, training runs and deployments
                             pipelines  killed workflows, tables, and very large values
                             console    the control API, backups, the demo, the guides, and --browser
                             models     --models and --python
                             delivery   --delivery, --clients, mobula site --java, and accounts for projects. It needs root
                                        to make two accounts, and removes them afterwards
                             machines   hosts over SSH, Slurm, the image, and pods on Kubernetes. It needs root
                             lint       the format and Error Prone for all Java files
                             drills, pipeline-drills
                                        those classes of the other parts that have the tag drill
              --drills     The parts upgrade, drills, pipeline-drills and console.
              --network    Faulty networks: partitions, firewalls, delay and replaced hosts. It needs Linux.
              --delivery   What users receive: the archive, the wheels, and the Maven artifacts in a project of its own.
              --clients [NAME ...]
                           The control API, the exports of sweeps and the lineage events, with clients that others have written.
                           It needs PyPI. The names are fuzz, python, ray, traces, exports, lineage, prometheus and alerts.
              --browser    The dashboard, in a browser against a cluster. It needs Chromium.
              --python     Real Python models, MLflow, notebooks and llama.cpp. It downloads 7 GB.
              --models [NAME ...]
                           The examples in examples/models, and the optional modules with large native libraries; with names,
                           only the modules in these folders. It downloads their libraries and models.

            Options:
              --since COMMIT  Count the changes from this commit. The default is HEAD; for --ci, the day before the last commit.
              --resume        Leave out what has passed since the last run without --resume, even if files have changed.
              --list          Print the checks with their recorded times, and run nothing.
              --record        Write the times of the checks that have passed to build/test-times.tsv.
              --jobs N        Run N checks at a time. The default is half the cores, from 2 to 4.
              --continue      Go on after a failed check. This is the default.
            """;

    /** CI stops a run after 90 minutes. The rest is for installations, and for times that are guessed wrongly. */
    private static final Duration MAX_PLANNED_FOR_CI = Duration.ofMinutes(70);

    private static final String PROPERTIES = "properties.txt";

    private final Stopwatch time = new Stopwatch();
    private final Checkout checkout;
    private final VerifyOptions options;
    private final Catalog catalog;
    private final Times times;
    private final Path folder;

    private Verify(Checkout checkout, VerifyOptions options) throws IOException {
        this.checkout = checkout;
        this.options = options;
        catalog = new Catalog(checkout, options.testProperties());
        times = Times.read(checkout.resolve(Times.RECORDED));
        folder = checkout.resolve("target/verify");
    }

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (!Help.printIfAsked(words, HELP)) new Verify(checkout, VerifyOptions.parse(words)).run();
    }

    private void run() throws IOException {
        List<Check> fixed = choose();
        List<Check> share = options.mode() == Mode.CI ? catalog.share(changes(), times) : List.of();
        List<Check> chosen = Catalog.join(fixed, share);
        Times passed = options.has(Flag.RESUME) ? passedEarlier() : new Times(Map.of());
        if (options.has(Flag.LIST)) {
            list(passed.lacking(chosen));
        } else if (chosen.isEmpty()) {
            IO.println("There is nothing to check. For changes that are committed, add: --since COMMIT");
        } else {
            if (!options.has(Flag.RESUME)) Folders.delete(folder);
            Files.write(Files.createDirectories(folder).resolve(PROPERTIES), options.propertiesOfResults());
            finish(
                    buildAndRun(passed.lacking(fixed), passed.lacking(share)),
                    chosen.stream().filter(passed::has).toList());
        }
    }

    private void list(List<Check> checks) {
        for (Check check : checks)
            IO.println(times.has(check) ? Times.line(check.name(), times.estimate(check)) : "\t" + check.name());
        System.err.printf(
                "Checks: %d. The numbers are recorded seconds; a short check has none. Their sum is about %d min, without the build.%n",
                checks.size(), times.estimate(checks).plusSeconds(30).toMinutes());
    }

    private Times passedEarlier() throws IOException {
        Path file = folder.resolve(PROPERTIES);
        if (Files.exists(file) && !Files.readAllLines(file).equals(options.propertiesOfResults()))
            throw Help.refusal(
                    "verify",
                    "Cannot resume the last run, because its tests had the properties %s, not %s"
                            .formatted(Files.readAllLines(file), options.propertiesOfResults()));
        return Times.read(Results.passedIn(folder));
    }

    private List<Check> choose() throws IOException {
        List<String> names = options.names();
        return switch (options.mode()) {
            case UNIT -> catalog.unitTests();
            case CHANGED -> catalog.nearest(changes());
            case AFFECTED -> catalog.affected(changes());
            case CI -> catalog.fixed(changes());
            case FULL -> catalog.full();
            case LONG -> Catalog.join(catalog.full(), catalog.slowWithoutInstallations());
            case SLOW -> catalog.slow();
            case ALL -> Catalog.join(catalog.usual(), catalog.otherPythons(), catalog.slow());
            case PART ->
                names.isEmpty()
                        ? catalog.share(changes(), times)
                        : catalog.parts(names.stream().map(Part::named).toList());
            case DRILLS -> catalog.parts(Set.of(Part.UPGRADE, Part.DRILLS, Part.PIPELINE_DRILLS, Part.CONSOLE));
            case NETWORK -> catalog.needing(Need.NETWORK);
            case DELIVERY -> catalog.needing(Need.DELIVERY);
            case CLIENTS -> catalog.clients(names);
            case BROWSER -> List.of(new Programs(checkout).browser());
            case PYTHON ->
                Catalog.join(catalog.needing(Need.PYTHON_MODELS), List.of(new Programs(checkout).fineTuning()));
            case MODELS -> catalog.javaModels(names);
        };
    }

    private Changes changes() throws IOException {
        boolean isOfCi = options.mode() == Mode.CI || options.mode() == Mode.PART;
        if (isOfCi && options.since().isEmpty()) return Changes.ofLastDay(checkout);
        return Changes.since(checkout, options.since().orElse("HEAD"));
    }

    private Results buildAndRun(List<Check> fixed, List<Check> share) throws IOException {
        var missing = options.mode() == Mode.CI ? Results.Missing.FAILS : Results.Missing.SKIPS;
        var results = new Results(folder, fixed.size() + share.size(), missing, System.out);
        Cleanup.atExit(results::printSummaryIfStopped);
        var build = TestBuild.compile(checkout, Catalog.join(fixed, share));
        // Somebody waits for the checks of a change, so those that need no jars do not wait for the jars.
        List<Check> early = fixed.stream()
                .filter(check -> options.mode() == Mode.CHANGED && !TestBuild.startsProduct(check))
                .toList();
        List<Check> later =
                fixed.stream().filter(check -> !early.contains(check)).toList();
        Worker.runAll(new CheckQueue(early, times), options.jobs(), build.withoutProduct(), results);
        TestCommands commands = build.complete();
        Worker.runAll(new CheckQueue(later, times), options.jobs(), commands, results);
        if (time.elapsed().plus(times.estimate(share)).compareTo(MAX_PLANNED_FOR_CI) <= 0)
            Worker.runAll(new CheckQueue(share, times), options.jobs(), commands, results);
        else if (!share.isEmpty())
            IO.println("NOT RUN: the slow share, because the other checks took " + time + ": ./mobula verify --part");
        return results;
    }

    private void finish(Results results, List<Check> passedEarlier) throws IOException {
        List<Check> all =
                Catalog.join(options.mode() == Mode.CI ? catalog.usualOfCi() : catalog.usual(), catalog.slow());
        if (options.has(Flag.RECORD))
            Times.read(Results.passedIn(folder))
                    .recordIn(
                            checkout.resolve(Times.RECORDED),
                            Catalog.join(all, catalog.usual(), catalog.otherPythons()));
        results.printSummary();
        if (!passedEarlier.isEmpty()) IO.println("Passed in an earlier run: " + passedEarlier.size() + " checks.");
        var leftOut = new LeftOut(Catalog.join(results.checks(), passedEarlier));
        if (options.mode() == Mode.CHANGED)
            leftOut.describe(catalog.affected(changes()), "that the change can affect", "--affected --resume")
                    .ifPresent(IO::println);
        leftOut.describeAll(all).forEach(IO::println);
        if (results.haveFailure())
            throw new Failure("Failed after " + time + ". To repeat only what has not passed, add: --resume");
        IO.println("Passed in " + time + ".");
    }
}
