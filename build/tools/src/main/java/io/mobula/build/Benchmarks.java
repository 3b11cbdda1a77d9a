package io.mobula.build;

import java.io.File;
import java.io.IOException;
import java.util.List;

/** {@code mobula bench}: compiles the module {@code benchmarks}, and starts the program that the options choose. */
final class Benchmarks {
    private static final String HELP = """
            Usage: mobula bench [--peer NAME,...] [--only PATTERN]... [--quick] [--json FILE] [--markdown FILE]
                                [--python FILE] [--limit SECONDS] [--systems NAME,...] [--rounds N] [--earlier FOLDER]
                   mobula bench --nodes N,... [OPTIONS OF cluster up]
                   mobula bench --search FOLDER
                   mobula bench --chaos [--minutes N | --seconds N] [--nodes N] [--seed S] [--losses PERCENT]
                   mobula bench --soak MINUTES [OPTIONS OF cluster up]
                   mobula bench --soak-keys MINUTES [OPTIONS OF cluster up]

            Measures Mobula on this machine. It begins with whole programs on a running node, each timed from the start of its
            process to its end. Then it measures rates after a warm-up: Ray's microbenchmarks, large puts, HTTP requests, sweeps,
            training and triggers, and durable steps embedded and on three control nodes. All this takes about half an hour.
            For reliable results, run nothing else on the machine meanwhile.

                  --peer NAME,...  Measure these systems too, and only the tables that include them:
                                     hazelcast, ignite               whole programs
                                     temporal-java, dbos-java        whole programs, durable steps
                                     dbos, temporal, prefect, luigi  durable steps, in Python
                                     daft, duckdb                    jobs on tables; beside them, ray runs those instead of rates
                                     pekko                           actors by key, with PostgreSQL as for DBOS
                                     ray                             all rates but the durable ones; whole programs too, if
                                                                     another peer or --only program asks for them
                                   The first time, this installs them in your cache folder (Ray: 750 MB, all others: 1.2 GB).
                                   Temporal and DBOS for Java take the programs temporal and initdb (PostgreSQL) from the PATH,
                                   or install them with micromamba (600 MB and 170 MB).
                  --only PATTERN   Run only benchmarks whose name contains this text. Can be repeated. --only program runs the
                                   whole programs. Only --only embeddings runs the service of that example, which downloads its
                                   model and libraries (150 MB). --only tables runs the jobs on tables, and installs DuckDB for
                                   Python, which checks their results. --only python runs Python code on Python workers, in the
                                   environment of Ray. --only fastapi runs a FastAPI application as a replica, in that
                                   environment too. --only keys runs actors by key and saved maps, and writes some gigabytes.
                                   --only remote runs a Python program with remote functions, in the environment of Ray.
                                   --only real runs a Monte Carlo simulation, a parameter server and a sweep of XGBoost. It
                                   adds XGBoost to the environment of Ray, and its peers are ignite and ray.
                                   --only hosts measures how a program's files reach three hosts. It needs root.
                                   --only growth measures rates on 1 to 16 nodes with limited links. It needs the user
                                   namespaces of Linux, and the commands ip, tc, unshare and nsenter.
                                   --only store:, refs:, large, api:, drivers and recovery measure the spilling of objects, the
                                   cost of refs, large runs, pools and sweeps, the control API, idle programs, and failures.
                                   Further names are "continued run" (the replay of 4,900 steps), renamed (the trigger of
                                   a renamed file), folders (a new file in a versioned folder) and "embeddings: first"
                                   (the first answer of that service).
                  --systems NAME,...
                                   With --only remote, measure these systems: embedded, cluster, plain and ray. Plain Python has
                                   a process pool. Default: all but ray.
                  --rounds N       With --only remote or --only real, run each program N times on each system, in turns. Default: 5.
                  --earlier FOLDER With --only real, also measure the release in this built clone.
                  --python FILE    Take the peers in Python from the environment of this interpreter instead of installing them.
                  --limit SECONDS  Stop one run of a job on tables after this time, and report that. Default: 120.
                  --quick          Run each benchmark once and briefly, to check that all work. The results are not reliable.
                  --json FILE      Write all measurements to FILE, with the machine, the versions and the date.
                  --markdown FILE  Write each table into FILE, between its marker and the line <!-- end of figures -->:
                                     <!-- figures of mobula bench, whole programs -->
                                     <!-- figures of mobula bench, real programs -->
                                     <!-- figures of mobula bench, growth -->
                                     <!-- figures of mobula bench, hosts -->
                                     <!-- figures of mobula bench, durable steps -->   with peers that have durable steps
                                     <!-- figures of mobula bench, tables -->
                                     <!-- figures of mobula bench, python -->
                                     <!-- figures of mobula bench, remote functions -->
                                     <!-- figures of mobula bench, keys -->
                                     <!-- figures of mobula bench -->                  all others
                  --nodes N,...    Instead, start a cluster of each size and run 100,000 tasks on it. Prints the times, the memory and
                                   the number of deaths. Fails if a process dies.
                  --search FOLDER  Instead, measure how good the searches and schedulers of tune are, on test functions and on the
                                   tables mixed.csv, curves.csv and orders.csv in FOLDER.
                  --chaos          Instead, run tasks, objects and actors while nodes are killed and paused, and messages to and from
                                   the leader are lost. Fails if anything is lost, doubled or left behind. By default, this takes
                                   5 minutes with 3 nodes, the seed 1 and 5 percent of losses. The control node gets no faults.
                  --soak MINUTES   Instead, keep a node under a light load of triggers, short programs and HTTP requests. Prints
                                   whether the heap, resident memory, threads and descriptors of each process, and each folder, have
                                   levelled off. Fails if one has not, or if any work fails. An hour is enough. Needs Linux.
                  --soak-keys MINUTES
                                   Like --soak, but on three nodes, with changing models and actors by key, six killed nodes and
                                   two updates. Also fails if a call is lost or counts twice.
            """;
    private static final String DEFAULT_PROGRAM = "Bench";

    private Benchmarks() {}

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (Help.printIfAsked(words, HELP)) return;
        checkout.buildJars();
        System.err.println("Compiling the benchmarks ...");
        var compile = List.of("-pl", "benchmarks", "-am", "-Dmaven.test.skip=true", "compile");
        new Maven(checkout).build(checkout.resolve("benchmarks/target/build.log"), _ -> {}, compile);

        String program = switch (words.isEmpty() ? "" : words.getFirst()) {
            case "--nodes" -> "ClusterSizes";
            case "--search" -> "search.SearchQuality";
            case "--chaos" -> "chaos.Chaos";
            case "--soak" -> "Soak";
            case "--soak-keys" -> "KeySoak";
            default -> DEFAULT_PROGRAM;
        };
        String heap = List.of("ClusterSizes", "chaos.Chaos").contains(program) ? "-Xmx1g" : "-Xmx256m";
        Command.of(Checkout.JAVA, checkout.jvmFlags(), heap, "-XX:+UseSerialGC")
                .with("-Dmobula.bench.root=" + checkout.root())
                .with("-Dmobula.bench.programs=" + checkout.resolve("benchmarks/programs"))
                .with("-Dmobula.bench.cache=" + UserCache.folder())
                .with("-cp", checkout.classPath() + File.pathSeparator + checkout.resolve("benchmarks/target/classes"))
                .with(
                        "io.mobula.bench." + program,
                        words.subList(program.equals(DEFAULT_PROGRAM) ? 0 : 1, words.size()))
                .withoutVariable("MOBULA_ADDRESS")
                .variable("MOBULA_DIR", Cleanup.temporaryFolder("bench")) // the user's folder may name hosts
                .run();
    }
}
