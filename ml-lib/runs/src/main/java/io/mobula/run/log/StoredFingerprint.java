package io.mobula.run.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fingerprint of a piece of work: named facts about its code, settings and inputs. Two pieces of work are the same
 * exactly if their fingerprints are equal, and {@link #differencesFrom} says in words what differs (ADR 106).
 *
 * <p>It may be a field of another record. The
 * facts of a whole workflow may exceed a transaction, so they are a {@linkplain #save saved value}.
 *
 * <p>Thread safety: immutable.
 */
@StoredRecord(31)
public record StoredFingerprint(@Field(1) List<Fact> facts) {
    public static final StoredFingerprint EMPTY = new StoredFingerprint(List.of());

    /** The name of the fact that every step of a workflow has. */
    public static final String KIND = "kind";

    /** The name of the one fact for a step's code and for all values that it captures, such as the variables of a file. */
    public static final String BODY = "body";

    private static final int MAX_PHRASES = 5;

    /**
     * One property of a step.
     *
     * @param step the path; empty for the work as a whole
     * @param isCode whether it describes code or captured values. Then the text is a hash
     */
    public record Fact(
            @Field(1) String step,
            @Field(2) String name,
            @Field(3) boolean isCode,
            @Field(4) String text) {
        /** The input of the hashes, so its form stays. */
        private String line() {
            return String.join("\t", step, PrintableText.of(name), isCode ? "code" : "graph", text);
        }
    }

    /** The order of the facts does not count. */
    public StoredFingerprint {
        facts = facts.size() < 2
                ? List.copyOf(facts)
                : facts.stream().sorted(Comparator.comparing(Fact::line)).toList();
    }

    /** Adds a setting. It is stored and shown as its {@link ValueText}, so it must not be a secret. */
    public StoredFingerprint withValue(String name, @Nullable Object value) {
        return with(new Fact("", name, false, new ValueText(part -> part).of(value)));
    }

    /** Adds a text that changes exactly when the named thing does, such as a hash of data. Only its hash is stored. */
    public StoredFingerprint withDigest(String name, String digest) {
        return with(new Fact("", name, true, ValueText.hash(digest)));
    }

    /** Adds the fact, in place of one with the same step and name. */
    public StoredFingerprint with(Fact fact) {
        Stream<Fact> others = facts.stream().filter(old -> !old.step.equals(fact.step) || !old.name.equals(fact.name));
        return new StoredFingerprint(Stream.concat(others, Stream.of(fact)).toList());
    }

    /** One fact for each name. The digests are stored as they are, and never shown. */
    public static StoredFingerprint ofDigests(Map<String, String> digests) {
        return new StoredFingerprint(digests.entrySet().stream()
                .map(named -> new Fact("", named.getKey(), true, "#" + named.getValue()))
                .toList());
    }

    public StoredFingerprint only(Predicate<Fact> chosen) {
        return new StoredFingerprint(facts.stream().filter(chosen).toList());
    }

    /** 32 hexadecimal digits. Stored hashes are compared with new ones, so they never change. */
    public String hash() {
        return ValueText.hash(facts.stream().map(Fact::line).collect(Collectors.joining("\n")))
                .substring(1);
    }

    /** One phrase for each fact that differs: {@code data has changed}, or {@code load: timeout 5m -> 10m}. */
    public List<String> differencesFrom(StoredFingerprint earlier) {
        return changesFrom(earlier).stream()
                .map(line -> line.substring(2)
                        + switch (line.charAt(0)) {
                            case '+' -> " is added";
                            case '-' -> " is removed";
                            default -> "";
                        })
                .toList();
    }

    /** Joins phrases for a message, and leaves out all but the first few. */
    public static String sentence(List<String> phrases) {
        return ShortText.firstOf(phrases, MAX_PHRASES);
    }

    /** The differences as the lines of a plan: {@code + load} for a new step, {@code - load}, or {@code ~} and a phrase. */
    public List<String> changesFrom(StoredFingerprint earlier) {
        SortedMap<String, Map<String, Fact>> before = earlier.bySteps();
        SortedMap<String, Map<String, Fact>> after = bySteps();
        var changes = new ArrayList<String>();
        for (String step : union(before, after)) {
            Map<String, Fact> old = before.getOrDefault(step, Map.of());
            Map<String, Fact> now = after.getOrDefault(step, Map.of());
            if (old.containsKey(KIND) != now.containsKey(KIND))
                changes.add((now.containsKey(KIND) ? "+ " : "- ") + step);
            else
                for (String name : union(old, now))
                    if (!Objects.equals(old.get(name), now.get(name)))
                        changes.add("~ " + (step.isEmpty() ? "" : step + ": ") + phrase(name, old, now));
        }
        return changes;
    }

    private static String phrase(String name, Map<String, Fact> old, Map<String, Fact> now) {
        if (name.equals(BODY) && old.containsKey(name) && now.containsKey(name))
            return "its code, files, settings or variables have changed";
        return SettingText.key(name) + " " + change(name, old, now);
    }

    private static String change(String name, Map<String, Fact> old, Map<String, Fact> now) {
        if (!now.containsKey(name)) return name.startsWith("file ") ? "is removed, or no longer used" : "is removed";
        String text = now.get(name).text;
        if (!old.containsKey(name)) return "is added" + (text.startsWith("#") ? "" : ": " + SettingText.of(text));
        String before = SettingText.of(old.get(name).text);
        String after = SettingText.of(text);
        return text.startsWith("#") || before.equals(after) ? "has changed" : before + " -> " + after;
    }

    private static Set<String> union(Map<String, ?> one, Map<String, ?> other) {
        var keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        return keys;
    }

    private SortedMap<String, Map<String, Fact>> bySteps() {
        return facts.stream()
                .collect(Collectors.groupingBy(
                        Fact::step, TreeMap::new, Collectors.toMap(Fact::name, fact -> fact, (first, _) -> first)));
    }

    public Value save(Values values, String name) {
        return values.save(RecordCodec.bytes(this), name);
    }

    /** A saved text is an old record, which the codec migrates. */
    public static StoredFingerprint load(Value saved, Values values) {
        Object loaded = Objects.requireNonNull(values.load(saved));
        return RecordCodec.read(
                loaded instanceof String text ? text.getBytes(UTF_8) : (byte[]) loaded, StoredFingerprint.class);
    }
}
