package io.mobula.core.control;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The durable values that the control log names, and the keepers of each (KEEP-7). This state belongs to the leader, and a new leader derives it from the log.
 *
 * <p>Cost: a new value costs a pass over the nodes, and a change of the nodes a pass over the values. A question costs as much as its answer.
 */
public final class NamedValues {
    /** From this protocol version on, nodes ask the leader for named values. Before, they follow all jobs with detached actors and find the values there. */
    public static final int SINCE_PROTOCOL = 3;

    private final Map<String, Named> byHash = new HashMap<>();

    /** The values that each living actor needs, if any. */
    private final Map<ActorId, List<Named>> byActor = new HashMap<>();

    /** For the name of each node that is not told to leave, the hashes of the values that it must keep. */
    private final Map<String, NavigableSet<String>> byKeeper = new HashMap<>();

    private ControlState state = ControlState.EMPTY;

    private static final class Named {
        final DurableValue value;
        List<String> keepers = List.of();

        /** How often the lists of {@code byActor} contain this value. */
        int uses;

        Named(DurableValue value) {
            this.value = value;
        }
    }

    public NamedValues(ControlState state) {
        applied(state);
    }

    /** Follows the log. */
    public void applied(ControlState newer) {
        PublishedState older = state.published();
        state = newer;
        ClusterView view = newer.published().view();
        if (!view.nodes().equals(older.view().nodes())
                || !view.draining().equals(older.view().draining())) nodesChanged(view);
        newer.published()
                .directory()
                .since(older.directory().version(), Long.MAX_VALUE)
                .ifPresent(change -> change.actors().forEach(this::changed));
    }

    /** The named values among the node's copies, and those that it must keep: the first {@value ValueQuestion#PART}, in the order of their hashes. */
    public List<DurableValue> answer(ProcessId node, ValueQuestion question) {
        var hashes = new TreeSet<>(question.copies());
        hashes.retainAll(byHash.keySet());
        ControlState.Member member = state.members().get(node);
        NavigableSet<String> kept =
                member == null ? null : byKeeper.get(member.node().name());
        if (kept != null)
            kept.tailSet(question.after(), false).stream()
                    .limit(ValueQuestion.PART)
                    .forEach(hashes::add);
        return hashes.stream()
                .limit(ValueQuestion.PART)
                .map(hash -> byHash.get(hash).value)
                .toList();
    }

    /** Whether the answer lets the node delete a copy. */
    public boolean allowsDeletion(ValueQuestion question) {
        return !byHash.keySet().containsAll(question.copies());
    }

    private void changed(ActorRecord actor) {
        if (actor.isDead()) {
            List<Named> unused = byActor.remove(actor.id());
            if (unused != null) unused.forEach(this::release);
        } else if (!byActor.containsKey(actor.id())) {
            List<Named> used = needs(actor).stream().map(this::use).toList();
            if (!used.isEmpty()) byActor.put(actor.id(), used);
        }
    }

    private List<DurableValue> needs(ActorRecord actor) {
        var values = new ArrayList<>(actor.spec().values());
        if (actor.spec().detached())
            for (Job.CodePart part :
                    state.job(actor.spec().job()).map(Job::code).orElse(List.of()))
                values.add(new DurableValue(part.sha256(), part.sizeBytes()));
        return values;
    }

    private Named use(DurableValue value) {
        Named named = byHash.computeIfAbsent(value.sha256(), _ -> new Named(value));
        if (named.uses++ == 0) assign(named, CopyRules.keepers(value, byKeeper.keySet()));
        return named;
    }

    private void release(Named named) {
        if (--named.uses > 0) return;
        assign(named, List.of());
        byHash.remove(named.value.sha256());
    }

    private void nodesChanged(ClusterView view) {
        Set<String> staying = new TreeSet<>();
        for (ClusterView.Node node : view.nodes()) if (!view.isToldToLeave(node.process())) staying.add(node.name());
        List<String> joined =
                staying.stream().filter(name -> !byKeeper.containsKey(name)).toList();
        byKeeper.keySet().retainAll(staying);
        for (String name : joined) byKeeper.put(name, new TreeSet<>());
        for (Named named : byHash.values()) {
            // Only a new node can displace a keeper that stays.
            var candidates = new ArrayList<>(joined);
            candidates.addAll(named.keepers);
            assign(named, CopyRules.keepers(named.value, staying.containsAll(named.keepers) ? candidates : staying));
        }
    }

    private void assign(Named named, List<String> keepers) {
        if (keepers.equals(named.keepers)) return;
        for (String before : named.keepers) {
            NavigableSet<String> kept = byKeeper.get(before);
            if (kept != null) kept.remove(named.value.sha256());
        }
        for (String keeper : keepers) byKeeper.get(keeper).add(named.value.sha256());
        named.keepers = keepers;
    }
}
