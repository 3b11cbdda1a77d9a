package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which processes are dead and which deaths are settled, as the leader of the control log. Each new leader uses a new instance, so all timeouts start again.
 *
 * <p>The {@link FailureDetector} judges silence. The opinion of the Pekko membership is only added to the description of a death. The leader's own node is never declared dead, because only the leader
 * itself could do that.
 */
public final class LeaderDecisions {
    private final String ownMember;
    private final FailureDetector detector;
    private final Settlement settlement;
    private Set<String> unreachable = Set.of();
    private ControlState state;

    /** @param ownMember the leader process's name in the membership */
    public LeaderDecisions(String ownMember, SilenceLimits limits, ControlState state, long nowNanos) {
        this.ownMember = ownMember;
        this.detector = new FailureDetector(limits, nowNanos);
        this.settlement = new Settlement(state);
        this.state = state;
        for (ProcessId node : state.members().keySet()) watch(node, nowNanos);
        for (ProcessId driver : state.jobs().keySet()) watch(driver, nowNanos);
    }

    public void applied(ControlState newer, long nowNanos) {
        ControlChange change = ControlChange.between(state, newer);
        state = newer;
        settlement.applied(newer);
        for (ProcessId born : change.born()) watch(born, nowNanos);
        for (ControlEvent.Died died : change.died()) detector.forget(died.process());
    }

    /** Executors are not watched: their nodes report their ends. */
    private void watch(ProcessId process, long nowNanos) {
        ControlState.Member member = state.members().get(process);
        if (member != null && !member.member().equals(ownMember)) detector.watchNode(process, nowNanos);
        state.job(process).ifPresent(job -> detector.watchDriver(process, job.home(), nowNanos));
    }

    /**
     * Handles a heartbeat.
     *
     * @param confirmations the last confirmed death of the node and of each driver and executor it reports for; 0 if there is none
     */
    public void heartbeat(ProcessId node, Map<ProcessId, Long> confirmations, long nowNanos) {
        if (state.status(node) != ControlState.ProcessStatus.ALIVE) return;
        detector.nodeHeard(node, nowNanos);
        confirmations.forEach((process, index) -> {
            detector.driverReported(process, node, nowNanos);
            settlement.confirmed(process, index);
        });
    }

    /** Sets the members that the membership's failure detector currently suspects. */
    public void suspected(Set<String> members) {
        unreachable = Set.copyOf(members);
    }

    /** The silent nodes to probe now. The caller must pass each result to {@link #probed}. */
    public List<ControlState.Member> beginProbes(long nowNanos) {
        return detector.beginProbes(nowNanos).stream()
                .map(node -> state.members().get(node))
                .toList();
    }

    public void probed(ProcessId node, Finding finding, long nowNanos) {
        detector.probed(node, finding, nowNanos);
    }

    /** The entries to write to the log. Entries that are not committed yet may be returned again, which does no harm. */
    public List<ControlEntry> tick(long nowNanos) {
        var decided = new ArrayList<ControlEntry>();
        for (FailureDetector.Lost lost : detector.tick(nowNanos))
            decided.add(lost.process().isNode() ? nodeDown(lost) : driverDown(lost));
        settlement.ofMost().ifPresent(decided::add);
        return decided;
    }

    /** The settlement of all deaths, if it is due now. While deaths keep coming, {@link #tick} settles the earlier ones. */
    public Optional<ControlEntry.SettledUpTo> settle() {
        return settlement.ofAll();
    }

    private ControlEntry nodeDown(FailureDetector.Lost lost) {
        Optional<Finding> end = lost.finding().filter(Finding::showsEnd);
        if (end.isPresent())
            return new ControlEntry.NodeDown(
                    lost.process(), Cause.CRASHED, end.get().text());
        boolean agreed =
                unreachable.contains(state.members().get(lost.process()).member());
        String detail = "no heartbeat for " + millis(lost.silentNanos()) + " ms; "
                + lost.finding().map(found -> found.text() + "; ").orElse("") + "the other nodes "
                + (agreed ? "cannot reach it either" : "have not reported it as unreachable yet");
        return new ControlEntry.NodeDown(lost.process(), Cause.UNREACHABLE, detail);
    }

    private static ControlEntry driverDown(FailureDetector.Lost lost) {
        String detail = "no node has heard from its program for " + millis(lost.silentNanos()) + " ms";
        return new ControlEntry.DriverDown(lost.process(), Cause.SESSION_LOST, detail);
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }
}
