package io.mobula.core.message;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Selects the nodes whose labels satisfy all of its terms.
 *
 * <p>Terms are joined by commas. A term is {@code key=value}, {@code key!=value}, {@code key in (value, value)}, {@code
 * key} (the label is present) or {@code !key} (it is absent). Keys and values consist of letters, digits, {@code .},
 * {@code _}, {@code -} and {@code /}. Spaces between them are ignored.
 *
 * <p>A {@link Demand} stores each term as a resource, so all code that compares demands with nodes respects selectors.
 */
public record Selector(List<Term> terms) {
    public static final Selector ANY = new Selector(List.of());

    /** The key of the built-in label that holds each node's name. */
    public static final String NODE = "node";

    /** The amount of a label's resource on a node that has the label; too large to be used up. */
    public static final long PLENTY = Long.MAX_VALUE / 4;

    private static final String LABEL = "label:";
    private static final String REQUIRED = "where:";
    private static final String PREFERRED = "prefer:";

    /** The test that a term applies to a label. */
    public enum Relation {
        IN,
        NOT_IN,
        PRESENT,
        ABSENT
    }

    /** One condition on a label. {@link Relation#PRESENT} and {@link Relation#ABSENT} have no values. */
    public record Term(String key, Relation relation, List<String> values) {
        public Term {
            values = List.copyOf(values);
        }

        boolean holds(Demand node) {
            return switch (relation) {
                case IN -> hasAny(node);
                case NOT_IN -> !hasAny(node);
                case PRESENT -> hasKey(node);
                case ABSENT -> !hasKey(node);
            };
        }

        private boolean hasAny(Demand node) {
            for (String value : values) if (node.units(label(key, value)) > 0) return true;
            return false;
        }

        private boolean hasKey(Demand node) {
            String start = LABEL + key + "=";
            for (Demand.Amount amount : node.amounts())
                if (amount.resource().startsWith(start) && amount.units() > 0) return true;
            return false;
        }

        /** The resource name that makes this term a requirement. */
        public String resource() {
            boolean one = relation == Relation.IN && values.size() == 1;
            return one ? label(key, values.getFirst()) : REQUIRED + this;
        }

        /** The resource name that makes this term a preference among the nodes that fit. */
        public String asPreference() {
            return PREFERRED + this;
        }

        @Override
        public String toString() {
            return switch (relation) {
                case IN ->
                    values.size() == 1
                            ? key + "=" + values.getFirst()
                            : key + values.stream().collect(Collectors.joining(",", " in (", ")"));
                case NOT_IN -> key + "!=" + values.getFirst();
                case PRESENT -> key;
                case ABSENT -> "!" + key;
            };
        }
    }

    public Selector {
        terms = List.copyOf(terms);
    }

    /** Parses a selector, or throws {@link SelectorSyntax}. */
    public static Selector parse(String text) {
        return new SelectorParser(text).selector();
    }

    public Selector and(Selector other) {
        var all = new ArrayList<>(terms);
        for (Term term : other.terms) if (!all.contains(term)) all.add(term);
        return new Selector(all);
    }

    /** The resource name that represents a label in a node's capacity. */
    public static String label(String key, String value) {
        return LABEL + key + "=" + value;
    }

    /** Whether the name represents a label, a required term or a preferred term, and not a real resource. */
    public static boolean isSelector(String resource) {
        return isRequired(resource) || isPreference(resource);
    }

    static boolean isRequired(String resource) {
        return resource.startsWith(LABEL) || resource.startsWith(REQUIRED);
    }

    static boolean isPreference(String resource) {
        return resource.startsWith(PREFERRED);
    }

    /**
     * Throws {@link SelectorSyntax} if the resource name contains an invalid term, as one from another process might.
     */
    static void check(String resource) {
        if (resource.startsWith(REQUIRED) || isPreference(resource)) new SelectorParser(text(resource)).onlyTerm();
    }

    /** A node's amount of an unlisted resource: {@link #PLENTY} for a preference or a satisfied term, otherwise 0. */
    static long units(String resource, Demand node) {
        if (isPreference(resource)) return PLENTY;
        return resource.startsWith(REQUIRED) && term(resource).holds(node) ? PLENTY : 0;
    }

    /** The number of the demand's preferred terms that the node satisfies. */
    public static int preferencesMet(Demand demand, Demand node) {
        int count = 0;
        for (Demand.Amount amount : demand.amounts())
            if (isPreference(amount.resource()) && term(amount.resource()).holds(node)) count++;
        return count;
    }

    /** The label or term in a resource name, as a user would write it. */
    public static String text(String resource) {
        return resource.substring(resource.indexOf(':') + 1);
    }

    private static Term term(String resource) {
        return new SelectorParser(text(resource)).onlyTerm();
    }

    @Override
    public String toString() {
        return terms.stream().map(Term::toString).collect(Collectors.joining(", "));
    }
}
