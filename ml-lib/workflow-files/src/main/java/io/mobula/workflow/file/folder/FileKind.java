package io.mobula.workflow.file.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.SimilarWord;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlParser;
import io.mobula.yaml.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The role of a YAML file in a folder. It follows from the top-level keys, so that a file with mistakes has one too. */
public enum FileKind {
    WORKFLOW,
    DEPLOYMENTS,
    MANIFEST,
    CATALOG,
    OTHER;

    private static final Pattern TOP_KEY = Pattern.compile("(?m)^[\"']?(\\w[\\w-]*)[\"']? *:");
    private static final List<String> CATALOG_KEYS = List.of("root", "store", "share-cache", "assets", "environments");

    public static boolean isYaml(Path file) {
        return file.toString().matches("(?is).*\\.ya?ml");
    }

    /** A misspelled key counts, so that the reader of that kind reports it. */
    public static FileKind of(Set<String> keys) {
        Predicate<String> has =
                key -> keys.contains(key) || SimilarWord.to(key, keys).isPresent();
        if (keys.isEmpty()) return OTHER;
        if (Stream.of("name", "steps", "triggers", "notify").filter(has).count() >= 2) return WORKFLOW;
        if (keys.contains("deployments") || (has.test("deployments") && !keys.contains("deployment")))
            return DEPLOYMENTS;
        if (Manifest.SOURCE_KEYS.containsAll(keys) && (keys.contains("source") || keys.contains("project")))
            return MANIFEST;
        return CATALOG_KEYS.containsAll(keys) ? CATALOG : OTHER;
    }

    public static Set<String> keys(Path file) throws IOException {
        String text = beginning(file);
        Set<String> keys =
                TOP_KEY.matcher(text).results().map(key -> key.group(1)).collect(Collectors.toSet());
        if (!keys.isEmpty()) return keys;
        try {
            return YamlParser.parse(file.toString(), text.getBytes(UTF_8)).fields().stream()
                    .map(field -> field.key().text())
                    .collect(Collectors.toSet());
        } catch (Mistake noMapping) {
            return Set.of();
        }
    }

    /** As much text as a definition may have, also from a file with wrong bytes. */
    public static String beginning(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(YamlText.MOST_MIB << 20);
            try {
                return YamlText.decode(file.toString(), bytes);
            } catch (Mistake wrongByte) {
                return new String(bytes, UTF_8);
            }
        }
    }
}
