package io.mobula.build;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks and times for the tests of planning. */
final class Samples {
    private Samples() {}

    static Check program(String name, String line) {
        return new Check.Program(name, "api", Check.Load.SHARED, Set.of(), () -> List.of(Command.of("sh", "-c", line)));
    }

    static Check slow(String module, String name) {
        return Check.Tests.slow(new TestClass(module, name, "@Tag(\"slow\")"), List.of())
                .orElseThrow();
    }

    static Times each(List<Check> checks, Duration time) {
        return new Times(checks.stream().collect(Collectors.toMap(Check::name, _ -> time)));
    }

    static List<String> names(List<Check> checks) {
        return checks.stream().map(Check::name).toList();
    }
}
