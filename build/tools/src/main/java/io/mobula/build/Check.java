package io.mobula.build;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** One entry in the queue of {@code mobula verify}: some tests of a class, or a program such as a linter. */
sealed interface Check {
    /** How a check shares the machine. */
    enum Load {
        /** It waits for nothing, so it can use the CPU time that other checks leave. */
        BACKGROUND,
        SHARED,
        /** It counts as two, because two such clusters on a small machine would miss their heartbeats. */
        HEAVY,
        /** It builds in the clone, or fills the machine. */
        ALONE
    }

    /** Identifies the check in the output and in {@link Times}. */
    String name();

    /** The folder whose changes it checks first of all, relative to the root of the clone. */
    String module();

    /** The folders whose classes must be compiled before it runs. */
    default List<String> modules() {
        return List.of(module());
    }

    Load load();

    default Set<Need> needs() {
        return Set.of();
    }

    /** Whether this is a class with tests in a slow part. */
    default boolean hasSlowTests() {
        return this instanceof Tests tests && Tests.slow(tests.test, List.of()).isPresent();
    }

    /** The slow parts that have this check. A check of every run is in none. */
    Set<Part> parts();

    /** A sentence with the command that helps after a failure. */
    Optional<String> nextStep();

    /**
     * @param methods a regular expression for the names of the methods
     * @param tags a tag expression of JUnit
     */
    record Tests(String name, TestClass test, String methods, String tags, TestJvm.Setup setup, Set<Part> parts)
            implements Check {
        static final String ALL_METHODS = ".*";
        private static final String ALL_TAGS = "any() | none()";

        /** The tests without the tag {@code slow}. No test is lost if that tag is hidden from us: it then runs here. */
        static Tests usual(TestClass test, List<String> properties) {
            String tags = test.hasTag("slow") ? "!slow" : ALL_TAGS;
            return new Tests(
                    test.title(), test, ALL_METHODS, tags, TestJvm.Setup.of(test, Set.of(), properties), Set.of());
        }

        static Tests all(TestClass test, List<String> properties) {
            var setup = TestJvm.Setup.of(test, Need.of(test), properties);
            return new Tests(test.title(), test, ALL_METHODS, ALL_TAGS, setup, Set.of());
        }

        /** The tests that {@link #usual} leaves out, or that skip themselves there because they lack a {@link Need}. */
        static Optional<Tests> slow(TestClass test, List<String> properties) {
            Set<Need> needs = Need.of(test);
            if (needs.isEmpty() && !test.hasTag("slow") && !test.hasTag("drill")) return Optional.empty();
            var setup = TestJvm.Setup.of(test, needs, TestJvm.Setup.withLongSizes(properties));
            String tags = needs.isEmpty() ? "slow | drill" : ALL_TAGS;
            return Optional.of(new Tests(test.title() + " (slow)", test, ALL_METHODS, tags, setup, Part.of(test)));
        }

        /** @param globs names of methods, which may contain {@code *}, separated by {@code +} */
        Tests only(String globs) {
            String expression = Pattern.quote(globs).replace("*", "\\E.*\\Q").replace("+", "\\E|\\Q");
            return new Tests(test.title() + "#" + globs, test, expression, tags, setup, parts);
        }

        @Override
        public String module() {
            return test.module();
        }

        @Override
        public Optional<String> nextStep() {
            return Optional.of(
                    "To run it alone: ./mobula test " + test.name() + (parts.isEmpty() ? "" : " -Dtests.long=true"));
        }

        @Override
        public Set<Need> needs() {
            return setup.needs();
        }

        @Override
        public Load load() {
            if (needs().stream().anyMatch(Need::takesTheMachine)) return Load.ALONE;
            if (test.isSearch()) return Load.BACKGROUND;
            boolean isHeavy = TestJvm.Setup.haveLongSizes(setup.properties())
                    || test.source().contains("@Isolated");
            return isHeavy && test.isIntegrationTest() ? Load.HEAVY : Load.SHARED;
        }
    }

    /** It passes if all its commands end with 0. */
    record Program(
            String name, List<String> modules, Load load, Set<Part> parts, Commands commands, Optional<String> nextStep)
            implements Check {
        Program(String name, String module, Load load, Set<Part> parts, Commands commands) {
            this(name, List.of(module), load, parts, commands, Optional.empty());
        }

        @Override
        public String module() {
            return modules.getFirst();
        }

        /** Is called when the check begins, and may first install what the commands need. */
        interface Commands {
            List<Command> prepare() throws IOException;
        }
    }
}
