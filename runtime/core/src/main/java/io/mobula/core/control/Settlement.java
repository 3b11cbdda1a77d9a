package io.mobula.core.control;

import io.mobula.core.control.ControlEntry.SettledUpTo;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.id.ProcessId;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Finds out which deaths can be settled (REF-8).
 *
 * <p>This state belongs to the leader of the control log and is lost with it. A new leader soon has it again, because every heartbeat contains all confirmations of its node.
 *
 * <p>Cost: a confirmation, a birth and a death cost the same however many processes live.
 */
public final class Settlement {
    private final ConfirmationCounts living = new ConfirmationCounts();

    /** In the order of the log, without overlap. */
    private final ArrayDeque<Unconfirmed> unconfirmed = new ArrayDeque<>();

    private ControlState state;

    /** The deaths between these two numbers can be settled only together with {@code until}, because a process died before it confirmed them. */
    private record Unconfirmed(long after, long until) {}

    public Settlement(ControlState state) {
        this.state = state;
        for (ProcessId process : state.published().membership().byProcess().keySet()) living.add(process, settled());
        for (ClusterView.Executor executor : state.executors()) living.add(executor.process(), settled());
        for (ProcessId driver : state.jobs().keySet()) living.add(driver, settled());
        died(settled(), state.lastDeath()); // nothing is known of the confirmations of the dead
    }

    /** Follows the log. Must be called before any confirmation that was sent after the newer state was known. */
    public void applied(ControlState newer) {
        ControlChange change = ControlChange.between(state, newer);
        for (ProcessId process : change.born()) living.add(process, knownAtBirth(process, newer));
        for (Died died : change.died()) died(living.remove(died.process()).orElse(settled()), died.index());
        state = newer;
        while (!unconfirmed.isEmpty() && unconfirmed.getFirst().until() <= settled()) unconfirmed.removeFirst();
    }

    /** The deaths that a new process certainly hears of before it does anything, and need not confirm. Drivers and executors hear of all that their node knows. */
    private long knownAtBirth(ProcessId process, ControlState newer) {
        if (process.isNodeItself()) return settled();
        ProcessId source = newer.job(process).map(Job::home).orElse(process.node());
        return Math.min(state.lastDeath(), living.each().getOrDefault(source, settled()));
    }

    private void died(long confirmed, long index) {
        long after = confirmed;
        if (after >= index - 1) return;
        while (!unconfirmed.isEmpty() && unconfirmed.getLast().until() > after)
            after = Math.min(after, unconfirmed.removeLast().after());
        unconfirmed.addLast(new Unconfirmed(after, index));
    }

    public void confirmed(ProcessId process, long index) {
        living.raise(process, index);
    }

    /** The settlement of all deaths, if all living processes have confirmed the last one. */
    public Optional<SettledUpTo> ofAll() {
        long last = state.lastDeath();
        return living.byAll(last) == last ? upTo(last) : Optional.empty();
    }

    /** The settlement of as many deaths as possible. */
    public Optional<SettledUpTo> ofMost() {
        long index = living.byAll(state.lastDeath());
        for (Unconfirmed deaths : unconfirmed) if (index < deaths.until()) return upTo(Math.min(index, deaths.after()));
        return upTo(index);
    }

    private Optional<SettledUpTo> upTo(long index) {
        return index > settled() ? Optional.of(new SettledUpTo(index)) : Optional.empty();
    }

    private long settled() {
        return state.published().deaths().settled();
    }
}
