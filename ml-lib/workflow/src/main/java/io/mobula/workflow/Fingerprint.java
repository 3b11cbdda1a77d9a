package io.mobula.workflow;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.workflow.internal.SettingText;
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

/**
 * Identifies a version of a workflow, and says how two versions differ. The name of the workflow and the order in which
 * its steps are wired do not count.
 *
 * <p>Thread safety: immutable.
 */
public final class Fingerprint {
    /** The name of the fact that every step has. */
    static final String KIND = "kind";

    /**
     * One property of a step.
     *
     * @param step the path; empty for the workflow itself
     * @param isCode whether it describes code or captured values. Then the text is a hash, because it is stored
     */
    record Fact(String step, String name, boolean isCode, String text) {
        /** The input of the hashes, so its form stays. */
        private String line() {
            return String.join("\t", step, PrintableText.of(name), isCode ? "code" : "graph", text);
        }
    }

    private final List<Fact> facts;

    Fingerprint(List<Fact> facts) {
        this.facts = facts.stream().sorted(Comparator.comparing(Fact::line)).toList();
    }

    /** This fingerprint with a further property of the whole workflow. */
    Fingerprint with(String name, boolean isCode, Object value) {
        String text = new ValueText(WiredOut::node).of(value);
        var all = new ArrayList<>(facts);
        all.add(new Fact("", name, isCode, isCode ? ValueText.hash(text) : text));
        return new Fingerprint(all);
    }

    /**
     * A hash of the graph: the path, kind, dependencies, join rule, policies and assets of each step, whether it has a condition
     * or an undo, the settings of sleeps, signals, maps and loops, the steps that give results, and the same for inner
     * workflows.
     */
    public String graphHash() {
        return ValueText.hash(text(fact -> !fact.isCode)).substring(1);
    }

    /**
     * A hash of the {@linkplain #graphHash graph} and of all bodies, conditions, constants and functions between steps.
     * Code counts with the methods of the program that it calls. Captured texts, numbers, times, records, collections and arrays count by their
     * contents, so a {@link Command} counts with its files. Other objects count only by their class.
     */
    public String hash() {
        return ValueText.hash(text(_ -> true)).substring(1);
    }

    /**
     * One line for each difference: {@code + load} for a new step, {@code - load} for a removed one, and for example
     * {@code ~ load: timeout 5m -> 10m}. Empty if the hashes are equal.
     */
    public List<String> changesFrom(Fingerprint earlier) {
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
                        changes.add("~ " + (step.isEmpty() ? "" : step + ": ") + SettingText.key(name) + " "
                                + change(name, old, now));
        }
        return changes;
    }

    private static String change(String name, Map<String, Fact> old, Map<String, Fact> now) {
        if (!now.containsKey(name)) return "is removed";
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

    private String text(Predicate<Fact> chosen) {
        return facts.stream().filter(chosen).map(Fact::line).collect(Collectors.joining("\n"));
    }

    StoredFingerprint stored() {
        return new StoredFingerprint(facts.stream()
                .map(fact -> new StoredFingerprint.Fact(fact.step, fact.name, fact.isCode, fact.text))
                .toList());
    }

    static Fingerprint of(StoredFingerprint stored) {
        return new Fingerprint(stored.facts().stream()
                .map(fact -> new Fact(fact.step(), fact.name(), fact.isCode(), fact.text()))
                .toList());
    }

    @Override
    public String toString() {
        return hash();
    }
}
