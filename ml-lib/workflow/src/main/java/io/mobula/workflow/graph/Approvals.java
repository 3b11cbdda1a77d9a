package io.mobula.workflow.graph;

import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepMarks;
import io.mobula.workflow.Join;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the steps that an approval guards: all that come after it or read its answer, unless a condition on that answer
 * decides whether they run. An approval is a wait for true or false, or a block or an inner workflow whose result is its answer.
 *
 * <p>Thread safety: the thread that wires a graph adds the nodes. Afterwards any thread may ask for refusals.
 */
public final class Approvals {
    /** The other rules say that their step runs after a bad end too. */
    private static final Set<Join> NEED_SUCCESS =
            EnumSet.of(Join.ALL_SUCCEEDED, Join.NONE_FAILED, Join.NONE_FAILED_ONE_SUCCEEDED, Join.ONE_SUCCEEDED);

    /**
     * The dependencies of a node, by their purpose.
     *
     * @param tested those that decide whether it runs
     * @param switched those that decide which of its parts runs
     */
    public record Uses(List<String> after, List<String> read, List<String> tested, List<String> switched) {}

    /** @param through the dependency that is the approval, or is computed from its answer */
    private record Guard(String approval, String through, boolean isRead) {}

    /** For each approval and each value that is computed from answers, the approvals of these answers. */
    private final Map<String, Set<String>> answers = new HashMap<>();
    /** The blocks that compute their result from an answer. Such a result is null if the time has run out. */
    private final Set<String> computed = new HashSet<>();
    /** For each node, the approvals for whose answers a condition has chosen it. */
    private final Map<String, Set<String>> chosenFor = new HashMap<>();

    private final NavigableMap<String, List<Guard>> guards = new TreeMap<>();

    public void add(String id) {
        answers.put(id, Set.of(id));
    }

    /** Makes the block an approval if its result is an answer. */
    public void addBlock(String id, String result) {
        if (!isAnswer(result)) return;
        add(id);
        if (computed.contains(result) || !answersIn(List.of(result)).contains(result)) computed.add(id);
    }

    public boolean isAnswer(String id) {
        return answers.containsKey(id);
    }

    /** Notes a node that only computes a value. It has no effect to guard, so it passes the answers that it reads on. */
    public void addValue(String id, NodeOptions options, Uses uses) {
        if (answers.isEmpty()) return;
        addStep(id, options, new Uses(uses.after(), List.of(), uses.tested(), uses.switched()));
        Set<String> read = answersIn(uses.read());
        read.removeAll(chosenFor(options, uses));
        if (!read.isEmpty() && !JoinTally.isEarly(options.join())) answers.put(id, read);
    }

    /** Notes a step, after the steps within it. */
    public void addStep(String id, NodeOptions options, Uses uses) {
        if (answers.isEmpty()) return;
        Set<String> chosen = chosenFor(options, uses);
        chosenFor.put(id, Set.copyOf(chosen));
        chosen.addAll(answersIn(uses.switched()));
        freeReaders(id + "/", chosen::contains);
        freeReaders(id + "!", approval -> !approval.startsWith(id + "!")); // a cleanup runs after each answer
        if (!NEED_SUCCESS.contains(options.join())) return;
        var own = new ArrayList<Guard>();
        for (String earlier : uses.after())
            answersIn(List.of(earlier)).forEach(approval -> own.add(new Guard(approval, earlier, false)));
        for (String value : uses.read())
            answersIn(List.of(value)).forEach(approval -> own.add(new Guard(approval, value, true)));
        own.removeIf(guard -> chosen.contains(guard.approval()));
        if (!own.isEmpty()) guards.put(id, own);
    }

    /** A node that needs all its dependencies is chosen by their conditions too. */
    private Set<String> chosenFor(NodeOptions options, Uses uses) {
        Set<String> chosen = answersIn(uses.tested());
        if (options.join() == Join.ALL_SUCCEEDED)
            for (List<String> ids : List.of(uses.after(), uses.read(), uses.tested()))
                ids.forEach(id -> chosen.addAll(chosenFor.getOrDefault(id, Set.of())));
        return chosen;
    }

    private Set<String> answersIn(List<String> ids) {
        var all = new TreeSet<String>();
        ids.forEach(id -> all.addAll(answers.getOrDefault(id, Set.of())));
        return all;
    }

    /** Lets the steps whose ids have this prefix read any answer of these approvals. */
    private void freeReaders(String prefix, Predicate<String> approvals) {
        for (List<Guard> own :
                guards.subMap(prefix, prefix + Character.MAX_VALUE).values())
            own.removeIf(guard -> guard.isRead() && approvals.test(guard.approval()));
    }

    /**
     * The first approval that guards this node, and was answered with false or not in time. One that was marked as done counts as
     * given.
     */
    public Optional<String> findRefused(String id, Scope scope, Function<String, NodeEnd> ends) {
        for (Guard guard : guards.getOrDefault(id, List.of())) {
            if (ends.apply(guard.through()).value().isEmpty()) continue; // the approval may not have ended
            if (ends.apply(guard.approval())
                    .value()
                    .filter(value -> !StepMarks.isPlaceholder(value) && !LeftOutSteps.isAbsent(value))
                    .filter(value -> isRefusal(guard.approval(), scope.load(value)))
                    .isPresent()) return Optional.of(guard.approval());
        }
        return Optional.empty();
    }

    private boolean isRefusal(String approval, @Nullable Object answer) {
        if (answer instanceof Optional<?> timely) return timely.isEmpty() || isRefusal(approval, timely.get());
        return answer == null ? computed.contains(approval) : answer.equals(false);
    }
}
