package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlState.Member;
import io.mobula.core.control.ControlState.NodeIdentity;
import io.mobula.core.directory.DirectoryInvariants;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.HashSet;
import java.util.List;

/** Checks the numbered invariants of a {@link ControlState}. */
final class ControlInvariants {

    private ControlInvariants() {}

    @SuppressWarnings("ReferenceEquality") // it must be the same object
    static void validate(ControlState state) {
        PublishedState published = state.published();
        DeathList deaths = published.deaths();
        var recent = new HashSet<ProcessId>();
        long index = deaths.earlier().last();
        for (Died died : deaths.recent()) {
            require(died.index() == ++index, "CTL-1", died);
            require(
                    recent.add(died.process()) && !deaths.earlier().processes().contains(died.process()),
                    "CTL-3",
                    died);
        }
        ProcessSet dead = deaths.summary().processes();
        for (Member member : state.members().values()) {
            ProcessId process = member.node().process();
            NodeIdentity last = new NodeIdentity(process.number(), process.incarnation());
            require(last.equals(state.identities().get(member.node().name())), "CTL-2", member);
            require(!dead.contains(process), "CTL-3", member);
            require(member.release().protocol() >= state.protocol(), "CTL-21", member);
        }
        for (ProcessId driver : state.jobs().keySet()) require(!dead.contains(driver), "CTL-3", driver);
        for (ClusterView.Executor one : state.executors()) {
            boolean born = one.process().executor() <= state.lastExecutor() && !dead.contains(one.process());
            require(born && state.members().containsKey(one.process().node()), "CTL-14", one);
        }
        require(deaths.settled() <= index, "CTL-4", deaths.settled());
        require(deaths.earlier().last() <= deaths.settled(), "CTL-17", deaths.earlier());
        require(
                published
                        .view()
                        .equals(published
                                .membership()
                                .view(
                                        published.view().draining(),
                                        published.jobs().executors().all(),
                                        published.view().offers())),
                "CTL-5",
                published.membership());
        List<ClusterView.Node> living =
                state.members().values().stream().map(Member::node).toList();
        require(published.view().nodes().equals(living), "CTL-5", published.view());
        for (Draining one : published.view().draining())
            require(state.members().containsKey(one.node()), "CTL-10", one);
        require(published.directory() == state.directory().view(), "DIR-2", published.directory());
        require(
                state.lingering().keySet().equals(state.directory().lingering().keySet()),
                "DIR-10",
                state.lingering().keySet());
        DirectoryInvariants.validate(state.directory(), state.clusterInfo());
    }

    private static void require(boolean holds, String invariant, Object violator) {
        if (!holds) throw new IllegalStateException(invariant + " is violated by " + violator);
    }
}
