package io.mobula.workflow.file;

import io.mobula.workflow.Pool;
import io.mobula.workflow.file.loaded.Reference;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.Place;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the mistakes of a file, so that reading continues after each. */
final class Problems {
    private static final int MOST_SHOWN = 100;

    private final List<Mistake> mistakes = new ArrayList<>();
    private final List<Mistake> warnings = new ArrayList<>();
    private final Map<String, Mistake> ifSecretIsMissing = new TreeMap<>();
    private final Set<Pool> pools = new LinkedHashSet<>();
    private final Set<Reference> references = new LinkedHashSet<>();
    private final boolean isOnDisk;

    /** @param isOnDisk false for a file that a run or a registration has stored */
    Problems(boolean isOnDisk) {
        this.isOnDisk = isOnDisk;
    }

    /** Adds a mistake that earlier releases have accepted. A stored file may have it, so that its runs continue. */
    void addUnlessStored(Mistake mistake) {
        if (isOnDisk) add(mistake);
    }

    /** Notes something that is probably a slip, but may be meant. */
    void warn(Mistake doubt) {
        warnings.add(doubt);
    }

    /** Notes a secret that the file names. Only a cluster can tell whether it exists. */
    void needSecret(String name, YamlNode place) {
        ifSecretIsMissing.putIfAbsent(
                name,
                place.mistake(
                        "the cluster has no secret " + Mistake.quote(name)
                                + ", so this step would fail. Store it with `mobula secret set`; embedded programs have their own secrets"));
    }

    /** The warning for each secret, if the cluster lacks it. */
    Map<String, Mistake> ifSecretIsMissing() {
        return ifSecretIsMissing;
    }

    /** The pools that the file names. Only the other files can tell whether their sizes agree. */
    Set<Pool> pools() {
        return pools;
    }

    /** The other workflows and triggers that the file names. */
    Set<Reference> references() {
        return references;
    }

    /** One line for each warning. */
    List<String> warnings() {
        return inOrder(warnings)
                .map(Mistake::asWarning)
                .distinct()
                .limit(MOST_SHOWN)
                .toList();
    }

    void add(Mistake mistake) {
        mistakes.add(mistake);
    }

    /** The result of the work; empty if it has found a mistake, or if there are already too many to show. */
    <T> Optional<T> attempt(Supplier<T> work) {
        if (mistakes.size() > MOST_SHOWN) return Optional.empty();
        try {
            return Optional.of(work.get());
        } catch (Mistake mistake) {
            add(mistake);
            return Optional.empty();
        }
    }

    void check(Runnable work) {
        try {
            work.run();
        } catch (Mistake mistake) {
            add(mistake);
        }
    }

    /** The value of a key; empty if the mapping lacks the key or the value is wrong. */
    <T> Optional<T> read(YamlNode mapping, String key, Function<YamlNode, T> reader) {
        return mapping.find(key).flatMap(value -> attempt(() -> value.checked(() -> reader.apply(value))));
    }

    /** Changes a value for each of these keys that the mapping has. A wrong one is left out. */
    <T> T change(T first, YamlNode mapping, List<String> keys, BiFunction<T, String, T> change) {
        T value = first;
        for (String key : keys) {
            T before = value;
            value = read(mapping, key, _ -> change.apply(before, key)).orElse(before);
        }
        return value;
    }

    /** Reads each field of the mapping under a key, in the order of their keys. */
    void eachField(YamlNode mapping, String key, Consumer<YamlNode.Field> reader) {
        read(mapping, key, YamlNode::fields).orElse(List.of()).stream()
                .sorted(Comparator.comparing(field -> field.key().text()))
                .forEach(field -> check(() -> reader.accept(field)));
    }

    /** Reads each item of the list under a key. */
    void eachItem(YamlNode mapping, String key, Consumer<YamlNode> reader) {
        for (YamlNode item : read(mapping, key, YamlNode::items).orElse(List.of())) check(() -> reader.accept(item));
    }

    void allow(YamlNode mapping, Collection<String> keys) {
        mistakes.addAll(mapping.otherKeys(keys));
    }

    int count() {
        return mistakes.size();
    }

    /** Throws {@link WorkflowFileException} if there are mistakes. */
    void throwAll() {
        if (mistakes.isEmpty()) return;
        List<Mistake> all = inOrder(mistakes).toList();
        var shown = new LinkedHashMap<String, WorkflowFileException.Problem>();
        for (Mistake mistake : all) {
            Place place = mistake.place();
            if (shown.size() < MOST_SHOWN)
                shown.putIfAbsent(
                        String.valueOf(mistake.getMessage()),
                        new WorkflowFileException.Problem(
                                place.file(), place.line(), place.column(), mistake.problem()));
        }
        String more = all.size() > MOST_SHOWN ? "\nThe file may have more mistakes. Fix these first." : "";
        throw new WorkflowFileException(
                String.join("\n", shown.keySet()) + more,
                List.copyOf(shown.values()),
                all.stream()
                        .map(Mistake::getCause)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null));
    }

    private static Stream<Mistake> inOrder(List<Mistake> all) {
        return all.stream()
                .sorted(Comparator.comparing(
                                (Mistake mistake) -> mistake.place().file())
                        .thenComparingInt(mistake -> mistake.place().line())
                        .thenComparingInt(mistake -> mistake.place().column()));
    }
}
