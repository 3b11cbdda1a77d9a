package io.mobula.run.log;

import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.StoredFingerprint.Fact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Collects the parts of a cache key as a fingerprint of bounded size. It explains a miss, and never decides a hit. The
 * names of the facts are stored, so they never change. Confined to one thread.
 */
public final class KeyFacts {
    public static final String ASSETS = "one of its assets";
    public static final String LOCATIONS = "a location in the catalog";
    public static final String VALUES = "a value that it gets";
    public static final String ORDER = "the order of a set or a map";
    /** More facts of one kind share one fact. */
    static final int MAX_NAMED = 20;

    private static final String KEY = "its key";
    /** These overlap with more exact facts. The first that differs is named, and only if no exact one does. */
    private static final List<String> COARSE = List.of(VALUES, ASSETS, LOCATIONS, ORDER, KEY);

    private static final int MAX_NAME_CHARS = 200;
    /** A variable may hold a password, and a full hash would confirm a guess of it. */
    private static final int HASH_DIGITS = 4;

    private final String salt;
    private final Map<String, HashInput> parts = new TreeMap<>();

    /** @param salt keeps the hashes of different steps from being compared */
    public KeyFacts(String salt) {
        this.salt = salt;
    }

    /** Adds a text to the fact with this name. */
    public void add(String name, String text) {
        String shown = SecretMask.ofProcess().apply(name).replaceAll("\\p{Cc}", " ");
        parts.computeIfAbsent(ShortText.of(shown, MAX_NAME_CHARS), _ -> new HashInput().text(salt))
                .text(text);
    }

    /** Adds a fact for each text, or one for all if they are many. */
    public void addEach(String nameOfAll, UnaryOperator<String> nameOfOne, Map<String, String> texts) {
        if (texts.size() > MAX_NAMED)
            add(nameOfAll, new HashInput().map(texts, HashInput::text).sha256());
        else texts.forEach((name, text) -> add(nameOfOne.apply(name), text));
    }

    /** @param key under which the result is stored */
    public StoredFingerprint fingerprint(String key) {
        var digests = new TreeMap<String, String>();
        parts.forEach((name, input) -> digests.put(name, input.sha256().substring(0, HASH_DIGITS)));
        digests.put(KEY, key);
        return StoredFingerprint.ofDigests(digests);
    }

    /** Says why none of the keys has a result, although the step has stored one with that fingerprint. */
    public String explainMiss(StoredFingerprint last, List<String> keys) {
        for (String key : keys)
            if (last.only(named(KEY)).equals(StoredFingerprint.ofDigests(Map.of(KEY, key)))) return StepCache.EXPIRED;
        return StoredFingerprint.sentence(differences(fingerprint(keys.getFirst()), last));
    }

    /** One phrase for each of the most exact facts in which two results of {@link #fingerprint} differ. */
    public static List<String> differences(StoredFingerprint now, StoredFingerprint last) {
        List<String> phrases = exact(now, last).differencesFrom(exact(last, now));
        for (String name : COARSE)
            if (phrases.isEmpty()) phrases = now.only(named(name)).differencesFrom(last.only(named(name)));
        return phrases;
    }

    /** Also leaves out the facts that only have another name, because the name of a variable is not in the key. */
    private static StoredFingerprint exact(StoredFingerprint these, StoredFingerprint others) {
        List<String> unmatched = others.facts().stream()
                .filter(other -> !has(these, other.name()))
                .map(Fact::text)
                .toList();
        return these.only(fact ->
                !COARSE.contains(fact.name()) && (has(others, fact.name()) || !unmatched.contains(fact.text())));
    }

    private static boolean has(StoredFingerprint fingerprint, String name) {
        return fingerprint.facts().stream().anyMatch(named(name));
    }

    private static Predicate<Fact> named(String name) {
        return fact -> fact.name().equals(name);
    }
}
