package io.mobula.workflow.graph;

import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.exec.StepMarks;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.workflow.Graph;
import io.mobula.workflow.Join;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects the ends of one node's dependencies until its join rule decides. Guarded by its {@link GraphExecution}.
 *
 * <p>An early rule is a race. Its winner is recorded, a replay waits for the same one, and the node sees no other.
 */
final class NodeProgress {
    final GraphNode node;
    final Scope scope;
    JoinTally.Decision decision = JoinTally.Decision.WAIT;
    /** Set by any thread of the node's action. */
    volatile boolean isRefused;

    private final Map<String, NodeEnd> seen = new LinkedHashMap<>();
    private final Optional<String> earlierWinner;
    private JoinTally steps;
    private int openConstants;
    private boolean constantFailed;

    NodeProgress(GraphNode node, Scope scope) {
        this.node = node;
        this.scope = scope;
        this.steps = JoinTally.ofOpen(node.steps().size());
        this.openConstants = node.constants().size();
        this.earlierWinner = JoinTally.isEarly(rule())
                ? LocalSteps.recall(scope, winnerPath()).filter(node.steps()::contains)
                : Optional.empty();
    }

    void count(String dependency, NodeEnd end) {
        seen.put(dependency, end);
        if (node.steps().contains(dependency)) {
            steps = end.count(steps);
        } else {
            openConstants--;
            constantFailed |= end.failure().isPresent();
        }
    }

    /** Returns whether the node is due now. */
    boolean decide() {
        if (openConstants > 0 || !earlierWinner.map(seen::containsKey).orElse(true)) return false;
        decision = constantFailed ? JoinTally.Decision.FAIL : steps.decide(rule());
        if (decision == JoinTally.Decision.WAIT) return false;
        if (decision == JoinTally.Decision.RUN && JoinTally.isEarly(rule())) keepOnlyWinner();
        seen.forEach(this::follow);
        if (decision == JoinTally.Decision.SKIP && leavesSkipToCases()) decision = JoinTally.Decision.RUN;
        return true;
    }

    private void follow(String id, NodeEnd end) {
        scope.follow(end.scope());
        if (!node.steps().contains(id)) return;
        scope.earlierWork().dependOn(end.scope().earlierWork());
        boolean readsNothing =
                node.kind().equals(Optional.of(Graph.Kind.TASK)) && end.value().equals(Optional.of(Value.NOTHING));
        if (node.awaited().contains(id) || readsNothing)
            scope.earlierWork().waitFor(end.scope().earlierWork());
    }

    /** Whether this is a switch whose skipped dependencies may all belong to cases that it does not choose. */
    private boolean leavesSkipToCases() {
        return rule() == Join.ALL_SUCCEEDED
                && seen.entrySet().stream()
                        .allMatch(end ->
                                !end.getValue().isSkipped() || node.ofCases().contains(end.getKey()))
                && !LocalSteps.wasSkipped(scope, path()); // a recorded skip stays (ADR 101)
    }

    /** Whether this is a dependency that the rule has not waited for. */
    boolean hides(String id) {
        return node.steps().contains(id) && !seen.containsKey(id);
    }

    /** Present if a dependency has no result because it is outside the slice, or marked. */
    Optional<Value> absentInput() {
        return seen.values().stream()
                .flatMap(end -> end.value().stream())
                .filter(value -> LeftOutSteps.isAbsent(value) || StepMarks.isPlaceholder(value))
                .findFirst();
    }

    /** The end of the node after this failure. A derived value stands for the steps that it reads, and ends as they do. */
    NodeEnd failedWith(StepFailure failure) {
        boolean isUpstream = decision == JoinTally.Decision.FAIL
                && (node.kind().isPresent() || (steps.failed() == 0 && !constantFailed));
        return new NodeEnd(scope, Optional.empty(), Optional.of(failure), isUpstream, false);
    }

    /** The failures in the order of the wiring, which is the same in a replay. */
    List<StepFailure> failures() {
        return node.dependencies().stream()
                .flatMap(id -> Stream.ofNullable(seen.get(id)))
                .flatMap(end -> end.failure().stream())
                .toList();
    }

    private void keepOnlyWinner() {
        Optional<String> winner = earlierWinner
                .filter(this::meetsRule)
                .or(() -> seen.keySet().stream().filter(this::meetsRule).findFirst());
        if (!winner.equals(earlierWinner)) winner.ifPresent(id -> LocalSteps.remember(scope, winnerPath(), id));
        seen.keySet().removeIf(id -> node.steps().contains(id) && !winner.equals(Optional.of(id)));
    }

    private boolean meetsRule(String id) {
        return rule() != Join.ALWAYS
                && node.steps().contains(id)
                && Objects.requireNonNull(seen.get(id))
                                .count(JoinTally.ofOpen(1))
                                .decide(rule())
                        == JoinTally.Decision.RUN;
    }

    private Join rule() {
        return node.options().join();
    }

    private String winnerPath() {
        return path() + "!join";
    }

    String path() {
        return StepPaths.child(scope.path(), node.options().name());
    }
}
