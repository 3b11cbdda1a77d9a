package io.mobula.workflow.file.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProjectName;
import io.mobula.workflow.spi.Glob;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.Place;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import io.mobula.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The file {@code mobula.yaml}. It covers its folder, without the subfolders that have one of their own.
 *
 * @param workflows inner workflows and Python functions to register, which the search of the folder would leave out
 */
record Manifest(
        Path folder,
        Optional<String> source,
        Optional<ProjectName> project,
        List<Glob> excluded,
        List<Path> workflows) {
    static final String FILE = "mobula.yaml";
    static final List<String> KEYS = List.of("source", "project", "exclude", "workflows");
    private static final Pattern SOURCE = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._/-]{0,199}");

    /** The manifest that covers this absolute folder; without any, an empty one for the folder itself. */
    static Manifest covering(Path folder) {
        return Places.upToRoot(folder).reversed().stream()
                .flatMap(above -> in(above).stream())
                .reduce((outer, inner) -> inner.within(outer))
                .orElseGet(() -> new Manifest(folder, Optional.empty(), Optional.empty(), List.of(), List.of()));
    }

    /** Throws {@link Mistake} if the file is wrong. */
    static Optional<Manifest> in(Path folder) {
        Path file = Places.shown(folder.resolve(FILE));
        if (!Files.exists(file)) return Optional.empty();
        YamlNode root;
        try {
            root = YamlParser.parse(file.toString(), YamlText.read(file, YamlText.MOST_MIB));
        } catch (IOException unreadable) {
            throw new Mistake(Place.startOf(file.toString()), "the file cannot be read: " + unreadable.getMessage());
        }
        if (root.has("steps") || root.has("deployments")) return Optional.empty(); // a definition may have this name
        root.allow(KEYS);
        return Optional.of(new Manifest(
                folder,
                root.find("source").map(node -> node.checked(() -> checkSource(node.text()))),
                root.find("project").map(node -> node.checked(() -> new ProjectName(node.text()))),
                items(root, "exclude", Manifest::exclusion),
                items(root, "workflows", text -> folder.resolve(text).normalize())));
    }

    /** Takes missing keys from the manifest above. Within one project, two manifests are always two sources. */
    Manifest within(Manifest outer) {
        boolean isOtherProject = project.isPresent() && !project.equals(outer.project);
        return new Manifest(
                folder,
                isOtherProject ? source.or(outer::source) : source,
                project.or(outer::project),
                excluded,
                workflows);
    }

    private static <T> List<T> items(YamlNode root, String key, Function<String, T> convert) {
        return root.find(key).map(YamlNode::items).orElse(List.of()).stream()
                .map(item -> item.checked(() -> convert.apply(item.text())))
                .toList();
    }

    /** In a manifest, two stars and a slash have always meant at least one folder. A glob reads an escaped slash so. */
    static Glob exclusion(String pattern) {
        try {
            return Glob.pattern(pattern.replaceFirst("/$", "").replace("**/", "**\\/"));
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(pattern) + "' is no valid pattern: " + invalid.getDescription()
                            + ". Put a backslash before a [ or { that is part of a name",
                    invalid);
        }
    }

    private static String checkSource(String name) {
        if (SOURCE.matcher(name).matches()) return name;
        throw new IllegalArgumentException(
                "'" + PrintableText.of(name)
                        + "' cannot be the name of a source: use up to 200 letters, digits, '.', '_', '/' and '-', and begin with a letter or a digit");
    }

    /** The source's name from this file or from the option, or else the place of the folder. */
    String sourceName(Optional<String> option) {
        if (source.isPresent() && option.isPresent() && !source.equals(option))
            throw new IllegalArgumentException(this + " names the source " + source.get() + ". Leave out --source");
        return source.or(() -> option.map(Manifest::checkSource)).orElseGet(() -> Places.of(folder));
    }

    /** Throws if the user has chosen another project than this file. */
    void checkProject(Optional<ProjectName> chosen) {
        if (project.isPresent() && chosen.isPresent() && !project.equals(chosen))
            throw new IllegalArgumentException(
                    "%s names the project %s, and this command works in %s. Use --project %s, or change the file"
                            .formatted(this, project.get(), chosen.get(), project.get()));
    }

    boolean excludes(Path path) {
        return excluded.stream()
                .anyMatch(pattern -> pattern.matches(folder.relativize(path).toString()));
    }

    @Override
    public String toString() {
        return PrintableText.of(Places.shown(folder.resolve(FILE)).toString());
    }
}
