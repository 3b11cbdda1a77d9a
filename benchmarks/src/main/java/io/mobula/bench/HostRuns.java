package io.mobula.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Measures how a program's files reach three hosts, which {@code ssh-lab} makes. It needs root, git and rsync. */
record HostRuns(Harness bench) {
    static final String PREFIX = "hosts";

    private static final String LAB = "runtime/cli/src/test/resources/io/mobula/cli/hosts/ssh-lab";

    /** The names that the script has for {@link #ALL}. */
    private static final List<String> WORDS = List.of("data", "edit", "tasks");

    static final List<Benchmark> ALL = List.of(
            Benchmark.seconds(PREFIX + ": 2 GB", "whole program, at 400 Mbit/s; `rsync` serves one host"),
            Benchmark.seconds(PREFIX + ": second start", "whole program, after an edit among 50,000 files"),
            Benchmark.seconds(PREFIX + ": tasks without files", "100,000 empty ones"));

    List<Results> measure() throws InterruptedException {
        var mobula = new Results("Mobula", Results.Role.MOBULA, System.err);
        var off = new Results("`MOBULA_FILES=off`", Results.Role.LIMIT, System.err);
        var tool = new Results("`rsync` or `git status`", Results.Role.LIMIT, System.err);
        bench.attempt(
                new Part(
                        ALL,
                        (_, _) ->
                                run(word -> Map.of("mobula", mobula, "off", off).getOrDefault(word, tool))),
                mobula);
        return List.of(mobula, off, tool);
    }

    private void run(Function<String, Results> columns) throws IOException, InterruptedException {
        try (ChildProcess lab = ChildProcess.isolated(
                command(),
                Map.of("JAVA_HOME", System.getProperty("java.home")),
                bench.folders().work())) {
            for (String line = lab.lineWith(""); !line.equals("end"); line = lab.lineWith("")) {
                String[] parts = line.split("[- ]", 3);
                columns.apply(parts[1]).add(ALL.get(WORDS.indexOf(parts[0])), Double.parseDouble(parts[2]));
            }
            lab.finish();
        }
    }

    private List<String> command() {
        var command = new ArrayList<>(List.of(
                "bash",
                bench.folders().root().resolve(LAB).toString(),
                bench.folders().root().toString()));
        command.addAll(List.of(
                "bash",
                bench.folders().programs().resolve("hosts/measure").toString(),
                Integer.toString(bench.timing().starts())));
        bench.section().benchmarks().forEach(row -> command.add(WORDS.get(ALL.indexOf(row))));
        return command;
    }
}
