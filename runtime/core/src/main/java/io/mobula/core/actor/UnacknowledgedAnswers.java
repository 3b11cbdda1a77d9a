package io.mobula.core.actor;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The answers that an actor's callers have possibly not received. They are saved in its snapshots, so that a call that is repeated in a later life gets the same answer (SNAP-4, SNAP-6). */
final class UnacknowledgedAnswers {
    /** Answers from earlier lives, read from the snapshot with which this life started. */
    private final Map<CallKey, SavedAnswer> earlier = new LinkedHashMap<>();

    private final Map<CallKey, SavedAnswer> present = new LinkedHashMap<>();
    /** Calls that have started in this life and whose answers are not acknowledged. */
    private final Set<CallKey> begun = new HashSet<>();

    void restore(List<SavedAnswer> answers) {
        for (SavedAnswer answer : answers) earlier.put(answer.call(), answer);
    }

    /**
     * Records the start of a call. Calls of one caller to one concurrency group must be reported in their order.
     *
     * @param isRepeated whether the call may have been at a process that died
     */
    void begins(CallKey call, boolean isRepeated) {
        begun.add(call);
        // A caller repeats old calls before it sends new ones (CALL-6). So this caller has received all other answers.
        if (!isRepeated && !earlier.isEmpty())
            earlier.keySet().removeIf(other -> other.isInLaneOf(call) && !begun.contains(other));
    }

    Optional<Outcome> ofEarlierLife(CallKey call) {
        return Optional.ofNullable(earlier.get(call)).map(SavedAnswer::outcome);
    }

    void add(SavedAnswer answer) {
        if (answer.outcome() instanceof Outcome.Failed(Failure failure) && !(failure instanceof Failure.Application))
            return; // a failure of the system, not an answer of the actor
        if (begun.contains(answer.call())) present.put(answer.call(), answer.lasting());
    }

    /** Replaces the answer, because the caller was finally told something else. */
    void replace(CallKey call, Outcome outcome) {
        present.computeIfPresent(call, (_, before) -> new SavedAnswer(call, before.object(), outcome).lasting());
    }

    /** Removes the answer of a call that has ended. If the call never started here, the answer is kept, because the call may start in a later life. */
    void ended(CallKey call) {
        if (!begun.remove(call)) return;
        earlier.remove(call);
        present.remove(call);
    }

    void callersDied(Predicate<ProcessId> isDead) {
        begun.removeIf(call -> isDead.test(call.caller())); // nobody needs the result of its running calls
        earlier.keySet().removeIf(call -> isDead.test(call.caller()));
        present.keySet().removeIf(call -> isDead.test(call.caller()));
    }

    List<SavedAnswer> all() {
        var all = new ArrayList<>(earlier.values());
        all.addAll(present.values());
        return all;
    }
}
