package io.mobula.workflow.file.folder;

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
import java.util.stream.Stream;

/**
 * The file {@code mobula.yaml}. It covers its folder, without the subfolders that have one of their own.
 *
 * @param workflows inner workflows and Python functions to register, which the search of the folder would leave out
 */
public record Manifest(
        Path folder,
        Optional<String> source,
        Optional<ProjectName> project,
        List<Glob> excluded,
        List<Path> workflows) {
    public static final String FILE = "mobula.yaml";
    static final List<String> SOURCE_KEYS = List.of("source", "project", "exclude", "workflows");
    public static final List<String> KEYS =
            Stream.concat(SOURCE_KEYS.stream(), SharedVariables.KEYS.stream()).toList();
    private static final Pattern SOURCE = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._/-]{0,199}");

    /** The manifest that covers this absolute folder; without any, an empty one for the folder itself. */
    public static Manifest covering(Path folder) {
        return Places.upToRoot(folder).reversed().stream()
                .flatMap(above -> in(above).stream())
                .reduce((outer, inner) -> inner.within(outer))
                .orElseGet(() -> new Manifest(folder, Optional.empty(), Optional.empty(), List.of(), List.of()));
    }

    /** Throws {@link Mistake} if the file is wrong. */
    public static Optional<Manifest> in(Path folder) {
        return parse(folder)
                .map(root -> new Manifest(
                        folder,
                        root.find("source").map(node -> node.checked(() -> checkSource(node.text()))),
                        root.find("project").map(node -> node.checked(() -> new ProjectName(node.text()))),
                        items(root, "exclude", Manifest::exclusion),
                        items(root, "workflows", text -> folder.resolve(text).normalize())));
    }

    /** The contents of the folder's manifest, if it has one. Throws {@link Mistake}. */
    static Optional<YamlNode> parse(Path folder) {
        Path file = Places.shown(folder.resolve(FILE));
        if (!Files.exists(file)) return Optional.empty();
        YamlNode root;
        try {
            root = YamlParser.parse(file.toString(), YamlText.read(file, YamlText.MOST_MIB));
        } catch (IOException failure) {
            throw unreadable(file, failure);
        }
        if (root.has("steps") || root.has("deployments")) return Optional.empty(); // a definition may have this name
        root.allow(KEYS);
        return Optional.of(root);
    }

    static Mistake unreadable(Path file, IOException failure) {
        return new Mistake(Place.startOf(file.toString()), "the file cannot be read: " + failure.getMessage());
    }

    /** Takes missing keys from the manifest above. Within one project, two manifests are always two sources. */
    public Manifest within(Manifest outer) {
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
    public String sourceName(Optional<String> option) {
        if (source.isPresent() && option.isPresent() && !source.equals(option))
            throw new IllegalArgumentException(this + " names the source " + source.get() + ". Leave out --source");
        return source.or(() -> option.map(Manifest::checkSource)).orElseGet(() -> Places.of(folder));
    }

    /** Throws if the user has chosen another project than this file. */
    public void checkProject(Optional<ProjectName> chosen) {
        if (project.isPresent() && chosen.isPresent() && !project.equals(chosen))
            throw new IllegalArgumentException(
                    "%s names the project %s, and this command works in %s. Use --project %s, or change the file"
                            .formatted(this, project.get(), chosen.get(), project.get()));
    }

    public boolean excludes(Path path) {
        return excluded.stream()
                .anyMatch(pattern -> pattern.matches(folder.relativize(path).toString()));
    }

    @Override
    public String toString() {
        return PrintableText.of(Places.shown(folder.resolve(FILE)).toString());
    }
}
