package io.mobula.workflow.graph;

import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepMarks;
import io.mobula.run.log.Value;
import io.mobula.workflow.Join;
import java.util.ArrayList;
import java.util.Comparator;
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
 * decides whether they run. An approval is a wait for true or false. So is each group of steps, such as a block or a map,
 * that contains an approval. A group is refused if an approval in it is.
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

    /** How the result of an approval is related to answers. */
    public enum Result {
        /** It is computed without an answer, so a condition on it does not ask for one. */
        UNRELATED,
        /** It is computed from answers, like the list of a map. */
        HAS_ANSWERS,
        /** It is one answer, or is computed from one, so false is a refusal. */
        IS_ANSWER
    }

    /** @param through the dependency that is the approval, or is computed from its answer */
    private record Guard(String approval, String through, boolean isRead) {}

    private final NavigableMap<String, Result> approvals = new TreeMap<>();
    /** For each approval and each value that is computed from answers, the approvals of these answers. */
    private final Map<String, Set<String>> answers = new HashMap<>();
    /** The blocks that compute their result from an answer. Such a result is null if the time has run out. */
    private final Set<String> computed = new HashSet<>();
    /** For each node, the approvals for whose answers a condition has chosen it. */
    private final Map<String, Set<String>> chosenFor = new HashMap<>();

    private final NavigableMap<String, List<Guard>> guards = new TreeMap<>();

    public void add(String id, Result result) {
        approvals.put(id, result);
        answers.put(id, Set.of(id));
    }

    /** Makes the block an approval if it contains one, or if its result is an answer. */
    public void addBlock(String id, String result) {
        if (resultOf(result) != Result.IS_ANSWER) {
            addGroup(id, List.of(result));
            return;
        }
        add(id, Result.IS_ANSWER);
        if (computed.contains(result) || !approvals.containsKey(result)) computed.add(id);
    }

    /** Makes a map, a loop or a branch an approval if it contains one. */
    public void addGroup(String id, List<String> results) {
        if (within(approvals, id + "/").isEmpty() && within(approvals, id + "!").isEmpty()) return;
        add(id, askedIn(results).isEmpty() ? Result.UNRELATED : Result.HAS_ANSWERS);
    }

    /** Describes the whole graph as an approval of an outer one. Empty if it has no approval. */
    public Optional<Result> summary(String result) {
        return approvals.isEmpty() ? Optional.empty() : Optional.of(resultOf(result));
    }

    public boolean isApproval(String id) {
        return approvals.containsKey(id);
    }

    private Result resultOf(String id) {
        return answersIn(List.of(id)).stream()
                .map(approvals::get)
                .max(Comparator.naturalOrder())
                .orElse(Result.UNRELATED);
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
        chosen.addAll(askedIn(uses.switched()));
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
        Set<String> chosen = askedIn(uses.tested());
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

    /** The approvals whose answers a condition on these nodes can see. */
    private Set<String> askedIn(List<String> ids) {
        Set<String> all = answersIn(ids);
        all.removeIf(approval -> approvals.get(approval) == Result.UNRELATED);
        return all;
    }

    private static <T> Map<String, T> within(NavigableMap<String, T> byId, String prefix) {
        return byId.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    /** Lets the steps whose ids have this prefix read any answer of these approvals. */
    private void freeReaders(String prefix, Predicate<String> isFree) {
        for (List<Guard> own : within(guards, prefix).values())
            own.removeIf(guard -> guard.isRead() && isFree.test(guard.approval()));
    }

    /** The first approval that guards this node, and was refused. */
    public Optional<String> findRefused(String id, Function<String, NodeEnd> ends) {
        for (Guard guard : guards.getOrDefault(id, List.of())) {
            NodeEnd through = ends.apply(guard.through());
            if (through.value().isEmpty() && !through.isRefused()) continue; // the approval may not have ended
            if (ends.apply(guard.approval()).isRefused()) return Optional.of(guard.approval());
        }
        return Optional.empty();
    }

    /** Whether this result of a node is the answer false, or none in time. A node that was marked as done counts as approved. */
    public boolean refuses(String id, Scope scope, Value result) {
        return approvals.get(id) == Result.IS_ANSWER
                && !StepMarks.isPlaceholder(result)
                && !LeftOutSteps.isAbsent(result)
                && isRefusal(id, scope.load(result));
    }

    private boolean isRefusal(String approval, @Nullable Object answer) {
        if (answer instanceof Optional<?> timely) return timely.isEmpty() || isRefusal(approval, timely.get());
        return answer == null ? computed.contains(approval) : answer.equals(false);
    }
}
