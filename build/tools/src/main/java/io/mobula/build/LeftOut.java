package io.mobula.build;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes the last lines of a run, which say what it has not checked. */
record LeftOut(List<Check> chosen) {
    List<String> describeAll(List<Check> all) {
        var lines = new ArrayList<String>();
        describe(having(all, check -> check.parts().isEmpty()), "that are not slow", "--full")
                .ifPresent(lines::add);
        List<Check> slow = having(all, check -> !check.parts().isEmpty());
        if (chosen.stream().allMatch(check -> check.parts().isEmpty())) {
            describe(slow, "that are slow", "--slow").ifPresent(lines::add);
            return lines;
        }
        for (Part part : EnumSet.complementOf(EnumSet.of(Part.DRILLS, Part.PIPELINE_DRILLS)))
            describe(having(slow, check -> check.parts().contains(part)), "of a slow part", "--part " + part)
                    .ifPresent(lines::add);
        return lines;
    }

    Optional<String> describe(List<Check> checks, String which, String selection) {
        int count = notChosen(checks).size();
        if (count == 0) return Optional.empty();
        return Optional.of(
                "NOT RUN: %d of %d checks %s: ./mobula verify %s".formatted(count, checks.size(), which, selection));
    }

    private List<Check> notChosen(List<Check> checks) {
        Set<String> names = chosen.stream().map(Check::name).collect(Collectors.toSet());
        return having(checks, check -> !names.contains(check.name()));
    }

    private static List<Check> having(List<Check> checks, Predicate<Check> filter) {
        return checks.stream().filter(filter).toList();
    }
}
