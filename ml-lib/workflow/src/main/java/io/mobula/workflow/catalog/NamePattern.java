package io.mobula.workflow.catalog;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetTexts;
import io.mobula.workflow.AssetLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a catalog's entry, in which a part such as {@code {name}} stands for any text. */
public final class NamePattern {
    private static final String PARTITION = "partition";
    private static final Pattern PART = Pattern.compile("\\{([A-Za-z][\\w-]*)}");
    private static final Pattern IN_PATH = Pattern.compile("\\{\\{|}}|" + PART + "|[{}]");
    /** The time of a match grows with the length of the name to this power. */
    private static final int MAX_PARTS = 3;

    /** An entry that fits an asset, and the texts of its parts. */
    public record Match(String asset, AssetLocation entry, Map<String, String> parts) {
        public boolean needsPartition() {
            return partsOf(entry.path()).contains(PARTITION);
        }

        /** The path for all partitions, in which {@code {partition}} stays. */
        public String pathOfAll() {
            return path(Optional.of("{" + PARTITION + "}").filter(_ -> needsPartition()));
        }

        /** The entry's path with these texts in it. */
        public String path(Optional<String> partition) {
            if (needsPartition() != partition.isPresent())
                throw new IllegalArgumentException(
                        partition.isPresent()
                                ? "Asset '" + asset
                                        + "' has partitions, which would overwrite each other. Add {partition} to its path in the catalog"
                                : "The path of asset '" + asset
                                        + "' has {partition}, but no partition is given. Declare the partitions of the asset that the step produces");
            return IN_PATH.matcher(entry.path()).replaceAll(found -> {
                String part = found.group(1);
                if (part == null) return found.group().substring(1);
                return Matcher.quoteReplacement(checkText(
                        part.equals(PARTITION) ? partition.orElseThrow() : Objects.requireNonNull(parts.get(part))));
            });
        }

        private String checkText(String text) {
            if (text.matches("\\.+|.*[/\\\\].*") || CatalogPaths.hasWildcard(text))
                throw new IllegalArgumentException(
                        "'" + PrintableText.of(text) + "' cannot be a part of the path of asset '" + asset
                                + "': it must be a plain name, without / \\ * or ?");
            return text;
        }
    }

    private final String name;
    private final List<String> parts;

    /** Throws {@link IllegalArgumentException} if the text is neither a name nor a pattern. */
    public NamePattern(String name) {
        this.name = AssetTexts.checkAsset(name);
        this.parts = PART.matcher(name).results().map(part -> part.group(1)).toList();
        if (parts.size() > MAX_PARTS || parts.contains(PARTITION) || new HashSet<>(parts).size() < parts.size())
            throw new IllegalArgumentException("The pattern '" + name + "' may have up to " + MAX_PARTS
                    + " parts in braces, with different names. {partition} belongs only into the path");
    }

    /** Throws {@link IllegalArgumentException} unless the path has exactly the parts of this pattern. */
    public void checkPath(String path) {
        List<String> used = partsOf(path);
        for (String part : used)
            if (!part.equals(PARTITION) && !parts.contains(part))
                throw new IllegalArgumentException("The path has {" + part + "}, but the name '" + name
                        + "' does not. Write a brace of the path itself twice");
        for (String part : parts)
            if (!used.contains(part))
                throw new IllegalArgumentException(
                        "The path lacks {" + part + "}, so all assets of '" + name + "' would share it");
    }

    private static List<String> partsOf(String path) {
        var found = new ArrayList<String>();
        for (Matcher part = IN_PATH.matcher(path); part.find(); ) {
            if (part.group().length() == 1)
                throw new IllegalArgumentException(
                        "The path has a single brace. Write a brace of the path itself twice");
            if (part.group(1) != null) found.add(part.group(1));
        }
        return found;
    }

    /** The entry with this name, or else that of the fitting pattern with the most fixed characters. */
    public static Optional<Match> best(String asset, Map<String, AssetLocation> entries) {
        if (entries.containsKey(asset) && !PART.matcher(asset).find())
            return Optional.of(new Match(asset, entries.get(asset), Map.of()));
        List<NamePattern> fitting = entries.keySet().stream()
                .filter(name -> name.contains("{"))
                .map(NamePattern::new)
                .filter(pattern -> pattern.match(asset).isPresent())
                .sorted(Comparator.comparingInt(NamePattern::fixedChars).reversed())
                .toList();
        if (fitting.size() > 1 && fitting.get(0).fixedChars() == fitting.get(1).fixedChars())
            throw new IllegalArgumentException(
                    "Asset '%s' fits both '%s' and '%s' in the catalog. Give it an entry of its own"
                            .formatted(asset, fitting.get(0).name, fitting.get(1).name));
        return fitting.stream()
                .findFirst()
                .map(pattern -> new Match(
                        asset,
                        Objects.requireNonNull(entries.get(pattern.name)),
                        pattern.match(asset).orElseThrow()));
    }

    private int fixedChars() {
        return PART.matcher(name).replaceAll("").length();
    }

    /** Each part takes the shortest text with which the rest still fits. */
    private Optional<Map<String, String>> match(String asset) {
        List<String> fixed =
                List.of(PART.split(name, -1)).stream().map(Pattern::quote).toList();
        Matcher texts = Pattern.compile(String.join("(.+?)", fixed)).matcher(asset);
        if (!texts.matches()) return Optional.empty();
        var values = new HashMap<String, String>();
        for (int i = 0; i < parts.size(); i++) values.put(parts.get(i), texts.group(i + 1));
        return Optional.of(values);
    }
}
