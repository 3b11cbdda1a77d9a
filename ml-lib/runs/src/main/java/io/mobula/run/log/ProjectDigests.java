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

    /** The entry for all Python files. */
    public static final String ALL_CODE = "*.py";

    /** Comes before the name of a file, in the entry that says in which folders such a file lies. */
    public static final String IN_ANY_FOLDER = "**/";

    /** @param byPath has a path that ends with a slash for the names in a folder */
    public record Project(@Field(1) Map<String, String> byPath) {
        /** Empty if there is no such file. */
        public String digest(String path) {
            if (!path.startsWith(IN_ANY_FOLDER)) return byPath.getOrDefault(path, "");
            String end = "/" + path.substring(IN_ANY_FOLDER.length());
            List<String> files = byPath.keySet().stream()
                    .filter(file -> ("/" + file).endsWith(end))
                    .sorted()
                    .toList();
            return files.isEmpty() ? "" : ValueText.hash(files.toString());
        }
    }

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
        List<String> all =
                projects.stream().map(project -> project.digest(read.path())).toList();
        return all.contains(read.digest())
                ? Optional.of(read.digest())
                : all.stream().max(String::compareTo);
    }
}
