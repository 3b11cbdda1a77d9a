package io.mobula.run.log;

import io.mobula.run.record.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The digests of the files that travel with the code of steps, such as those of a Python project. They show whether the
 * {@linkplain StepReads.Kind#OF_PROJECT files that a step has read} are still the same, without the project itself.
 */
public record ProjectDigests(@Field(1) List<Project> projects) {
    public static final ProjectDigests NONE = new ProjectDigests(List.of());

    /** The entry for all files that may be data. */
    public static final String ALL_DATA = "/";

    /** @param byPath has a path that ends with a slash for the names in a folder */
    public record Project(@Field(1) Map<String, String> byPath) {}

    public static ProjectDigests of(Map<String, String> byPath) {
        return new ProjectDigests(List.of(new Project(byPath)));
    }

    public ProjectDigests and(ProjectDigests more) {
        return new ProjectDigests(Stream.concat(projects.stream(), more.projects.stream())
                .distinct()
                .toList());
    }

    /** The digest that the read has now: its own if any project has that. Empty without a project. */
    public Optional<String> find(StepReads.Read read) {
        List<String> all = projects.stream()
                .map(project -> project.byPath.getOrDefault(read.path(), ""))
                .toList();
        return all.contains(read.digest())
                ? Optional.of(read.digest())
                : all.stream().max(String::compareTo);
    }
}
