package io.mobula.workflow.file.reading;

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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the mistakes of a file, so that reading continues after each. */
public final class Problems {
    private static final int MOST_SHOWN = 100;

    private final List<Mistake> mistakes = new ArrayList<>();
    private final List<Mistake> warnings = new ArrayList<>();
    private final Map<String, Mistake> ifSecretIsMissing = new TreeMap<>();
    private final Set<Pool> pools = new LinkedHashSet<>();
    private final Set<Reference> references = new LinkedHashSet<>();
    private final boolean isOnDisk;

    /** @param isOnDisk false for a file that a run or a registration has stored */
    public Problems(boolean isOnDisk) {
        this.isOnDisk = isOnDisk;
    }

    /** Adds a mistake that a stored file may have, so that its runs continue. */
    public void addUnlessStored(Mistake mistake) {
        if (isOnDisk) add(mistake);
    }

    /** Notes something that is probably a slip, but may be meant. */
    public void warn(Mistake doubt) {
        warnings.add(doubt);
    }

    /** Notes a secret that the file names. Only a cluster can tell whether it exists. */
    public void needSecret(String name, YamlNode place) {
        ifSecretIsMissing.putIfAbsent(
                name,
                place.mistake(
                        "the cluster has no secret " + Mistake.quote(name)
                                + ", so this step would fail. Store it with `mobula secret set`; embedded programs have their own secrets"));
    }

    /** The warning for each secret, if the cluster lacks it. */
    public Map<String, Mistake> ifSecretIsMissing() {
        return ifSecretIsMissing;
    }

    /** The pools that the file names. Only the other files can tell whether their sizes agree. */
    public Set<Pool> pools() {
        return pools;
    }

    /** The other workflows and triggers that the file names. */
    public Set<Reference> references() {
        return references;
    }

    /** One line for each warning. */
    public List<String> warnings() {
        return inOrder(warnings)
                .map(Mistake::asWarning)
                .distinct()
                .limit(MOST_SHOWN)
                .toList();
    }

    public void add(Mistake mistake) {
        mistakes.add(mistake);
    }

    /** The result of the work; empty if it has found a mistake, or if there are already too many to show. */
    public <T> Optional<T> attempt(Supplier<T> work) {
        if (mistakes.size() > MOST_SHOWN) return Optional.empty();
        try {
            return Optional.of(work.get());
        } catch (Mistake mistake) {
            add(mistake);
            return Optional.empty();
        }
    }

    /**
     * Like {@link #attempt}, for work that reads nodes a second time. A place gets no further mistake if it has got one
     * since the {@link #count} had this value.
     */
    public <T> Optional<T> attemptAgain(int since, Supplier<T> work) {
        int checked = mistakes.size();
        List<Place> places =
                mistakes.subList(since, checked).stream().map(Mistake::place).toList();
        Optional<T> result = attempt(work);
        mistakes.subList(checked, mistakes.size()).removeIf(mistake -> places.contains(mistake.place()));
        return result;
    }

    public void check(Runnable work) {
        try {
            work.run();
        } catch (Mistake mistake) {
            add(mistake);
        }
    }

    /** The value of a key; empty if the mapping lacks the key or the value is wrong. */
    public <T> Optional<T> read(YamlNode mapping, String key, Function<YamlNode, T> reader) {
        return mapping.find(key).flatMap(value -> attempt(() -> value.checked(() -> reader.apply(value))));
    }

    /** Changes a value for each of these keys that the mapping has. A wrong one is left out. */
    public <T> T change(T first, YamlNode mapping, List<String> keys, BiFunction<T, String, T> change) {
        T value = first;
        for (String key : keys) {
            T before = value;
            value = read(mapping, key, _ -> change.apply(before, key)).orElse(before);
        }
        return value;
    }

    /** Reads each field of the mapping under a key, in the order of their keys. */
    public void eachField(YamlNode mapping, String key, Consumer<YamlNode.Field> reader) {
        read(mapping, key, YamlNode::fields).orElse(List.of()).stream()
                .sorted(Comparator.comparing(field -> field.key().text()))
                .forEach(field -> check(() -> reader.accept(field)));
    }

    /** Reads each item of the list under a key. */
    public void eachItem(YamlNode mapping, String key, Consumer<YamlNode> reader) {
        for (YamlNode item : read(mapping, key, YamlNode::items).orElse(List.of())) check(() -> reader.accept(item));
    }

    public void allow(YamlNode mapping, Collection<String> keys) {
        mistakes.addAll(mapping.otherKeys(keys));
    }

    public int count() {
        return mistakes.size();
    }

    /** The first mistakes in the order of their places, each message once. */
    public List<Mistake> shown() {
        var byMessage = new LinkedHashMap<String, Mistake>();
        inOrder(mistakes).forEach(mistake -> byMessage.putIfAbsent(String.valueOf(mistake.getMessage()), mistake));
        return byMessage.values().stream().limit(MOST_SHOWN).toList();
    }

    public boolean hasMoreThanShown() {
        return mistakes.size() > MOST_SHOWN;
    }

    private static Stream<Mistake> inOrder(List<Mistake> all) {
        return all.stream()
                .sorted(Comparator.comparing(
                                (Mistake mistake) -> mistake.place().file())
                        .thenComparingInt(mistake -> mistake.place().line())
                        .thenComparingInt(mistake -> mistake.place().column()));
    }
}
