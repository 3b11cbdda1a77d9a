package io.mobula.core.control;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.durable.KeeperTable;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The durable values that the control log names, and the keepers of each (KEEP-7). This state belongs to the leader, and a new leader derives it from the log.
 *
 * <p>Cost: a new value costs a pass over the nodes, a change of the nodes a pass over the values, and a large snapshot a pass over the actors that have one. A question costs as much as its answer.
 */
public final class NamedValues {

    /** Its nodes are those that are not told to leave. */
    private final KeeperTable table = new KeeperTable();

    /** The values that each living actor needs, if any. */
    private final Map<ActorId, List<DurableValue>> byActor = new HashMap<>();

    private ControlState state = ControlState.EMPTY;

    public NamedValues(ControlState state) {
        applied(state);
    }

    /** Follows the log. */
    public void applied(ControlState newer) {
        PublishedState older = state.published();
        snapshotsChanged(state.directory().snapshotFiles(), newer.directory().snapshotFiles());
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
        var values = new TreeSet<>(Comparator.comparing(DurableValue::sha256));
        for (String copy : question.copies()) table.find(copy).ifPresent(values::add);
        ControlState.Member member = state.members().get(node);
        if (member != null)
            table.keptBy(member.node().name(), question.after())
                    .limit(ValueQuestion.PART)
                    .forEach(values::add);
        return values.stream().limit(ValueQuestion.PART).toList();
    }

    /** All named values, in the order of their hashes. */
    public List<DurableValue> all() {
        return Stream.concat(byActor.values().stream(), state.directory().snapshotFiles().values().stream())
                .flatMap(List::stream)
                .distinct()
                .sorted(Comparator.comparing(DurableValue::sha256))
                .toList();
    }

    /** Whether the answer lets the node delete a copy. */
    public boolean allowsDeletion(ValueQuestion question) {
        return question.copies().stream().anyMatch(copy -> table.find(copy).isEmpty());
    }

    @SuppressWarnings("ReferenceEquality") // most entries leave the persistent map as it is
    private void snapshotsChanged(Map<ActorId, List<DurableValue>> older, Map<ActorId, List<DurableValue>> newer) {
        if (older == newer) return;
        newer.forEach((actor, files) -> {
            if (!files.equals(older.get(actor))) files.forEach(table::add);
        });
        older.forEach((actor, files) -> {
            if (!files.equals(newer.get(actor))) files.forEach(table::remove);
        });
    }

    private void changed(ActorRecord actor) {
        if (actor.isDead()) {
            List<DurableValue> unused = byActor.remove(actor.id());
            if (unused != null) unused.forEach(table::remove);
        } else if (!byActor.containsKey(actor.id())) {
            List<DurableValue> used = needs(actor, state);
            used.forEach(table::add);
            if (!used.isEmpty()) byActor.put(actor.id(), used);
        }
    }

    /** The values of an actor's factory, and the code of its job if it is detached. */
    public static List<DurableValue> needs(ActorRecord actor, ControlState state) {
        var values = new ArrayList<>(actor.spec().values());
        if (actor.spec().detached())
            for (Job.CodePart part :
                    state.job(actor.spec().job()).map(Job::code).orElse(List.of()))
                values.add(new DurableValue(part.sha256(), part.sizeBytes()));
        return values;
    }

    private void nodesChanged(ClusterView view) {
        Set<String> staying = new TreeSet<>();
        for (ClusterView.Node node : view.nodes()) if (!view.isToldToLeave(node.process())) staying.add(node.name());
        table.setNodes(staying);
    }
}
