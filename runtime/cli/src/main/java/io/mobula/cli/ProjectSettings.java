package io.mobula.cli;

import io.mobula.api.spi.Project;
import io.mobula.cli.text.Sizes;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that set a project's description, weight and quota. */
final class ProjectSettings {
    private static final String NO_LIMIT = "none";

    @Option(names = "--description", paramLabel = "TEXT", description = "One line of any text.")
    private Optional<String> description = Optional.empty();

    @Option(
            names = "--weight",
            paramLabel = "N",
            description =
                    "Share of busy nodes and of scarce storage, relative to other projects: 1 to 1000. A new project has 1.")
    private Optional<Integer> weight = Optional.empty();

    @Option(
            names = "--cpus",
            paramLabel = "N",
            description = "Most CPUs for all its jobs together, or none for no limit.")
    private Optional<String> cpus = Optional.empty();

    @Option(
            names = "--gpus",
            paramLabel = "N",
            description = "Most GPUs for all its jobs together, or none for no limit.")
    private Optional<String> gpus = Optional.empty();

    @Option(
            names = "--storage",
            paramLabel = "SIZE",
            description = "Most storage for its runs, values and code, such as 20g, or none for no limit.")
    private Optional<String> storage = Optional.empty();

    boolean isEmpty() {
        return Stream.of(description, weight, cpus, gpus, storage).allMatch(Optional::isEmpty);
    }

    /** @throws IllegalArgumentException if an option has an invalid value */
    Project applyTo(Project old) {
        Project.Quota quota = old.quota();
        return new Project(
                old.name(),
                description.orElse(old.description()),
                weight.orElse(old.weight()),
                new Project.Quota(
                        limit(cpus, quota.cpus(), text -> number("--cpus", text)),
                        limit(gpus, quota.gpus(), text -> number("--gpus", text)),
                        limit(storage, quota.storageBytes(), text -> Sizes.parse("--storage", text))));
    }

    private static <T> Optional<T> limit(Optional<String> given, Optional<T> old, Function<String, T> parser) {
        return given.isEmpty()
                ? old
                : given.filter(text -> !text.equals(NO_LIMIT)).map(parser);
    }

    private static BigDecimal number(String option, String text) {
        if (text.matches("-?\\d+(\\.\\d+)?")) return new BigDecimal(text);
        throw new IllegalArgumentException(
                "%s %s is not a number. Pass one such as 8 or 0.5, or none".formatted(option, text));
    }
}
