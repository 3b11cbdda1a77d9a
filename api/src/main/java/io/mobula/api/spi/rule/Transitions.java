package io.mobula.api.spi.rule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The states of an entity, and which state may follow which. The diagrams in {@code docs/states} are generated from it,
 * and a test fails if no simulation takes a transition.
 *
 * <p>Thread safety: all methods may be called from any thread. The record of transitions that were taken is written
 * without synchronization: only the thread that has run the entities may read it.
 *
 * @param <S> an enum, or the classes of the records that a sealed type permits
 */
@SuppressWarnings("EnumOrdinal") // an index of arrays that never leave this process
public final class Transitions<S> {
    private final String entity;
    private final S first;
    private final List<S> states;
    /** A bit set for each state, indexed like {@code states}: the states that may follow it. */
    private final long[] allowed;

    private final long[] taken;

    /** @param entity the name of the entity, for people */
    public Transitions(String entity, S first, Map<S, ? extends Set<? extends S>> following) {
        this.entity = entity;
        this.first = first;
        this.states = all(first);
        this.allowed = new long[states.size()];
        this.taken = new long[states.size()];
        following.forEach((from, to) -> to.forEach(next -> allowed[place(from)] |= bit(next)));
    }

    @SuppressWarnings("unchecked") // of the same enum, or the same sealed type
    private static <S> List<S> all(S first) {
        return switch (first) {
            case Enum<?> one -> (List<S>) List.of(one.getDeclaringClass().getEnumConstants());
            case Class<?> type -> (List<S>) records(root(type));
            default -> throw new IllegalArgumentException(first + " is neither an enum's nor a class");
        };
    }

    private static Class<?> root(Class<?> type) {
        Class<?>[] above = type.getInterfaces();
        return above.length == 0 ? type : root(above[0]);
    }

    /** The classes that a sealed type permits, at any depth, in the order of their declaration. */
    private static List<Class<?>> records(Class<?> type) {
        if (!type.isSealed()) return List.of(type);
        var records = new ArrayList<Class<?>>();
        for (Class<?> permitted : type.getPermittedSubclasses()) records.addAll(records(permitted));
        return records;
    }

    private int place(S state) {
        return state instanceof Enum<?> one ? one.ordinal() : states.indexOf(state);
    }

    private long bit(S state) {
        return 1L << place(state);
    }

    public String entity() {
        return entity;
    }

    /**
     * Checks a transition and returns the new state. Throws {@link IllegalStateException} if the transition is not
     * allowed, which is a bug.
     *
     * @param who the entity, for the message
     */
    public S step(S from, S to, Object who) {
        long move = bit(to);
        int row = place(from);
        if ((taken[row] & move) != 0) return to; // allowed, then
        if ((allowed[row] & move) == 0)
            throw new IllegalStateException("STATE-1: " + who + " went from " + name(from) + " to " + name(to));
        taken[row] |= move;
        return to;
    }

    /** Checks a transition between two records. If both have the same class, it is not a transition. */
    @SuppressWarnings("unchecked") // what a record's own class is
    public static <T> T follow(Transitions<Class<? extends T>> ways, T from, T to, Object who) {
        var before = (Class<? extends T>) from.getClass();
        var after = (Class<? extends T>) to.getClass();
        if (before != after) {
            var _ = ways.step(before, after, who);
        }
        return to;
    }

    /** The allowed transitions that this process has not taken, each as {@code FIRST to SECOND}. */
    public List<String> untaken() {
        long[] left = allowed.clone();
        Arrays.setAll(left, i -> left[i] & ~taken[i]);
        var untaken = new ArrayList<String>();
        rows(left).forEach((from, following) -> following.forEach(to -> untaken.add(name(from) + " to " + name(to))));
        return untaken;
    }

    /** The file name of {@link #page()}. */
    public String pageName() {
        return entity.toLowerCase(Locale.ROOT).replace(' ', '-') + ".md";
    }

    /** The diagram of all states, as Markdown. */
    public String page() {
        var text = new StringBuilder("# " + entity + "\n\n```mermaid\nstateDiagram-v2\n");
        text.append("    [*] --> ").append(name(first)).append('\n');
        Map<S, Set<S>> all = rows(allowed);
        all.forEach((from, following) -> following.forEach(to -> text.append("    ")
                .append(name(from))
                .append(" --> ")
                .append(name(to))
                .append('\n')));
        for (S last : states)
            if (!all.containsKey(last)) text.append("    ").append(name(last)).append(" --> [*]\n");
        return text.append("```\n").toString();
    }

    private static String name(Object state) {
        return state instanceof Class<?> type ? type.getSimpleName() : state.toString();
    }

    private Map<S, Set<S>> rows(long[] bits) {
        var rows = new LinkedHashMap<S, Set<S>>();
        for (S from : states) {
            var following = new LinkedHashSet<S>();
            for (S to : states) if ((bits[place(from)] & bit(to)) != 0) following.add(to);
            if (!following.isEmpty()) rows.put(from, following);
        }
        return rows;
    }
}
