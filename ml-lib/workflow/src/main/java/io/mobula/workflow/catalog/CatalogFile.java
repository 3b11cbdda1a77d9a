package io.mobula.workflow.catalog;

import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.Catalog;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.Place;
import io.mobula.yaml.Spelling;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import io.mobula.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a catalog from YAML. It checks all environments, and continues after a mistake.
 *
 * @param folder relative roots begin there
 */
public record CatalogFile(Path folder, Consumer<Mistake> mistakes) {
    private static final List<String> KEYS = List.of("root", "store", "share-cache", "assets");
    private static final String ENVIRONMENTS = "environments";
    private static final int MAX_SHOWN = 100;

    /** The catalog for the chosen environment, and the names of all environments. */
    public record Contents(Catalog catalog, List<String> environments) {}

    /** Throws {@link IllegalArgumentException} with all mistakes. */
    public static Catalog load(Path file, Optional<String> environment) {
        var mistakes = new ArrayList<Mistake>();
        Optional<Contents> contents = read(file, environment, mistakes::add);
        if (mistakes.isEmpty()) return contents.orElseThrow().catalog();
        throw new IllegalArgumentException(mistakes.stream()
                .map(Mistake::getMessage)
                .distinct()
                .limit(MAX_SHOWN)
                .collect(Collectors.joining("\n")));
    }

    public static Optional<Contents> read(Path file, Optional<String> environment, Consumer<Mistake> mistakes) {
        var reader = new CatalogFile(file.toAbsolutePath().resolveSibling(""), mistakes);
        return reader.attempt(() -> {
            try {
                return reader.read(
                        YamlParser.parse(file.toString(), YamlText.read(file, YamlText.MOST_MIB), mistakes),
                        environment);
            } catch (IOException unreadable) {
                throw new Mistake(
                        Place.startOf(file.toString()), "the file cannot be read: " + unreadable.getMessage());
            }
        });
    }

    /** Throws {@link Mistake} if the node is no catalog at all, or lacks the environment. */
    public Contents read(YamlNode node, Optional<String> environment) {
        node.otherKeys(Stream.concat(KEYS.stream(), Stream.of(ENVIRONMENTS)).toList())
                .forEach(mistakes);
        Catalog base = change(Catalog.at(folder.toString()), node);
        var environments = new TreeMap<String, Catalog>();
        for (YamlNode.Field field : fields(node, ENVIRONMENTS))
            attempt(() -> {
                        field.value().otherKeys(KEYS).forEach(mistakes);
                        return sharing(
                                change(base, field.value()), field.value().has("share-cache") ? field.value() : node);
                    })
                    .ifPresent(catalog -> environments.put(field.key().text(), catalog));
        List<String> names = List.copyOf(environments.keySet());
        if (environment.isEmpty()) return new Contents(sharing(base, node), names);
        String name = environment.get();
        return Optional.ofNullable(environments.get(name))
                .map(catalog -> new Contents(catalog, names))
                .orElseThrow(() -> node.find(ENVIRONMENTS)
                        .orElse(node)
                        .mistake("the catalog has no environment " + Mistake.quote(name)
                                + (environments.isEmpty()
                                        ? ""
                                        : ". " + Spelling.advice(name, environments.keySet(), ENVIRONMENTS))));
    }

    private Catalog change(Catalog before, YamlNode node) {
        Catalog rooted = node.find("root")
                .flatMap(root -> attempt(() -> root.checked(
                        () -> before.root(CatalogPaths.resolve(folder.toString(), CatalogPaths.check(text(root)))))))
                .orElse(before);
        Catalog stored = node.find("store")
                .flatMap(store -> attempt(() -> store.checked(() -> rooted.store(text(store)))))
                .orElse(rooted);
        var entries = new TreeMap<String, AssetLocation>();
        for (YamlNode.Field field : fields(node, "assets"))
            attempt(() -> entry(field))
                    .ifPresent(location -> entries.put(field.key().text(), location));
        return stored.with(entries);
    }

    private Catalog sharing(Catalog catalog, YamlNode node) {
        return node.find("share-cache")
                .flatMap(flag -> attempt(() -> flag.flag() ? flag.checked(catalog::shareCache) : catalog))
                .orElse(catalog);
    }

    private AssetLocation entry(YamlNode.Field field) {
        NamePattern name = field.key().checked(() -> new NamePattern(field.key().text()));
        YamlNode node = field.value();
        if (node.isMapping()) node.allow(List.of("path", "format", "csv"));
        YamlNode path = node.isMapping() ? node.get("path") : node;
        AssetLocation plain = path.checked(() -> {
            AssetLocation location = AssetLocation.of(text(path));
            name.checkPath(location.path());
            CatalogPaths.checkEnd(location.path());
            return location;
        });
        if (!node.isMapping()) return plain;
        AssetLocation.Format format = node.find("format")
                .map(word -> word.constant(AssetLocation.Format.class))
                .orElse(node.has("csv") ? AssetLocation.Format.CSV : plain.format());
        Map<String, Object> csv = node.find("csv").map(CatalogFile::options).orElse(Map.of());
        return node.find("csv").orElse(node).checked(() -> new AssetLocation(plain.path(), format, csv));
    }

    static Map<String, Object> options(YamlNode node) {
        node.allow(AssetLocation.CSV_KEYS);
        var options = new TreeMap<String, Object>();
        for (YamlNode.Field option : node.fields()) {
            YamlNode value = option.value();
            options.put(
                    option.key().text(),
                    value.isSingle()
                            ? value.text()
                            : value.isMapping()
                                    ? value.fields().stream()
                                            .collect(Collectors.toMap(
                                                    field -> field.key().text(),
                                                    field -> field.value().text()))
                                    : value.items().stream().map(YamlNode::text).toList());
        }
        return options;
    }

    private static String text(YamlNode node) {
        if (node.text().contains("${"))
            throw node.mistake("a catalog has no expressions or variables. Use \"environments\" for paths that differ");
        return node.text();
    }

    private List<YamlNode.Field> fields(YamlNode node, String key) {
        return node.find(key).flatMap(mapping -> attempt(mapping::fields)).orElse(List.of());
    }

    private <T> Optional<T> attempt(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (Mistake mistake) {
            mistakes.accept(mistake);
            return Optional.empty();
        }
    }
}
