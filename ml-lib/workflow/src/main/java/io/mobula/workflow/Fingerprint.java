package io.mobula.workflow;

import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.log.ValueText;
import java.util.List;
import java.util.function.Function;

/**
 * Identifies a version of a workflow, and says how two versions differ. The name of the workflow and the order in which
 * its steps are wired do not count.
 *
 * <p>Thread safety: immutable.
 */
public final class Fingerprint {
    private final StoredFingerprint facts;

    private Fingerprint(StoredFingerprint facts) {
        this.facts = facts;
    }

    /** @param outs describes the results of other nodes */
    static ValueText texts(Function<WiredOut<?>, String> outs) {
        return new ValueText(part -> switch (part) {
            case WiredOut<?> out -> new ValueText.Verbatim(outs.apply(out));
            case Asset asset -> asset.output(() -> "", "");
            default -> part;
        });
    }

    /** This fingerprint with a further property of the whole workflow. */
    Fingerprint with(String name, boolean isCode, Object value) {
        String text = texts(WiredOut::node).of(value);
        return of(facts.with(new Fact("", name, isCode, isCode ? ValueText.hash(text) : text)));
    }

    /**
     * A hash of the graph: the path, kind, dependencies, join rule, policies and assets of each step, whether it has a condition
     * or an undo, the settings of sleeps, signals, maps and loops, the steps that give results, and the same for inner
     * workflows.
     */
    public String graphHash() {
        return facts.only(fact -> !fact.isCode()).hash();
    }

    /**
     * A hash of the {@linkplain #graphHash graph} and of all bodies, conditions, constants and functions between steps.
     * Code counts with the methods of the program that it calls. Captured texts, numbers, times, records, collections and arrays count by their
     * contents, so a {@link Command} counts with its files. Other objects count only by their class.
     */
    public String hash() {
        return facts.hash();
    }

    /**
     * One line for each difference: {@code + load} for a new step, {@code - load} for a removed one, and for example
     * {@code ~ load: timeout 5m -> 10m}. Empty if the hashes are equal.
     */
    public List<String> changesFrom(Fingerprint earlier) {
        return facts.changesFrom(earlier.facts);
    }

    StoredFingerprint stored() {
        return facts;
    }

    static Fingerprint of(StoredFingerprint stored) {
        return new Fingerprint(stored);
    }

    @Override
    public String toString() {
        return hash();
    }
}
