package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How long checks have taken. In its file, each line has seconds, a tab, and the name of a check. */
record Times(Map<String, Duration> byName) {
    /** The times by which a run is planned. */
    static final String RECORDED = "build/test-times.tsv";

    /** Shorter checks of every run are not recorded. */
    private static final Duration MIN_RECORDED = Duration.ofSeconds(5);

    static Times read(Path file) throws IOException {
        var times = new TreeMap<String, Duration>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (!line.matches("\\d{1,9}\t.+"))
                throw new Failure(file + " has a line that is not seconds, a tab and a name. Remove it: " + line);
            String[] fields = line.split("\t", 2);
            times.put(fields[1], Duration.ofSeconds(Long.parseLong(fields[0])));
        }
        return new Times(times);
    }

    static String line(String name, Duration time) {
        return time.plusMillis(500).toSeconds() + "\t" + name;
    }

    boolean has(Check check) {
        return byName.containsKey(check.name());
    }

    /** The checks that have no time here. */
    List<Check> lacking(List<Check> checks) {
        return checks.stream().filter(check -> !has(check)).toList();
    }

    /** Without a recorded time, this is a guess by the kind of the check. */
    Duration estimate(Check check) {
        if (has(check)) return byName.get(check.name());
        if (check.parts().isEmpty()) return Duration.ofSeconds(1);
        return Duration.ofMinutes(check.load() == Check.Load.HEAVY ? 2 : 1);
    }

    Duration estimate(Collection<Check> checks) {
        return checks.stream().map(this::estimate).reduce(Duration.ZERO, Duration::plus);
    }

    /** Writes these times over those in the file, and drops the times of checks that no longer exist. */
    void recordIn(Path file, List<Check> existing) throws IOException {
        Times merged = read(file);
        merged.byName.putAll(byName);
        List<String> lines = existing.stream()
                .filter(merged::has)
                .filter(check ->
                        !check.parts().isEmpty() || merged.estimate(check).compareTo(MIN_RECORDED) >= 0)
                .sorted(Comparator.comparing(Check::name))
                .map(check -> line(check.name(), merged.estimate(check)))
                .distinct()
                .toList();
        Files.write(file, lines);
    }
}
