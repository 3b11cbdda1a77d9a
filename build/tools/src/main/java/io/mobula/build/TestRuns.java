package io.mobula.build;

import io.mobula.build.Stages.AfterFailure;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The runs of Maven with which {@code mobula verify} tests, and the options that they share. */
record TestRuns(Checkout checkout, Stages stages, Size size, AfterFailure afterFailure) {
    /** Two runs of Maven use the same classes at the same time, so neither may compile them again. */
    static final List<String> COMPILED = List.of(
            "-Dmaven.main.skip=true", "-Dprotobuf.skip=true", "-Dmaven.compiler.useIncrementalCompilation=false");

    /** Whether the slow tests run, and the others take their larger sizes. */
    enum Size {
        USUAL,
        LONG
    }

    void run(Object... options) throws IOException {
        Command maven = withSharedOptions(new Maven(checkout).command(options));
        maven.with(afterFailure == AfterFailure.CONTINUE ? "--fail-never" : "--fail-at-end");
        if (size == Size.LONG) maven.with("-Dsurefire.heap=-Xmx4g"); // for values of more than 2 GiB
        var succeeded = new AtomicBoolean(); // With --fail-never, Maven's exit code is always 0.
        boolean ended = maven.with("test").succeeds(line -> {
            stages.printOfMaven(line);
            if (line.startsWith("[INFO] BUILD SUCCESS")) succeeded.set(true);
        });
        if (!ended || !succeeded.get()) throw Failure.printed("Maven", 1);
    }

    /** The tests that start processes use the jars of the product. */
    void runWithProduct(Object... options) throws IOException {
        run("-Dtests.product=" + checkout.classPath(), List.of(options));
    }

    /** Runs one test at a time, because two clusters on a small machine would miss each other's heartbeats. */
    void runTagged(String tags, Object... options) throws IOException {
        runWithProduct("-Dsurefire.forks=1", "-Dgroups=" + tags, List.of(options));
    }

    /** Simulations and searches for races need only CPU time. So they can run beside tests that wait for clusters. */
    void search(List<String> options) throws IOException {
        Command maven = new Maven(checkout)
                .briefly(COMPILED, "-pl", "runtime/tests", "-am", ModuleTests.only(List.of("*RaceTest", "*Sim*Test")))
                .with(options, "test-compile", "surefire:test@searches");
        if (!withSharedOptions(maven).withLowPriority().succeeds(stages::printOfMaven))
            throw Failure.printed("Maven", 1);
    }

    /** Python's tools are put on the PATH here, because the profile that does so would not work in two runs at once. */
    private Command withSharedOptions(Command maven) throws IOException {
        return maven.with("-Psearches,!python-tools", "-Dsurefire.timeout=" + (size == Size.LONG ? 5400 : 1200))
                .with("-Dtests.long=" + (size == Size.LONG))
                .with("-Dtests.release=" + LastRelease.classPath(checkout).orElse(""))
                .firstOnPath(PythonEnvironment.programs(checkout, List.of("tools")));
    }
}
