package io.mobula.core.directory;

import io.mobula.core.id.ProcessId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes of the actors whose names differ only after a {@code #}, such as {@code model#1} and {@code model#2}.
 * Siblings are spread over the nodes, so that they share neither a failure nor a heap. Used for one pass only.
 */
final class Siblings {
    private static final char SEPARATOR = '#';

    /** Limits the cost of a pass. Among more siblings, the number of all actors on a node spreads them well enough. */
    static final int MAX_COUNTED = 1_000;

    /** Orders names as the numbers at their ends. */
    private static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** @param newest the name with the highest number */
    private record OnNode(int count, String newest) {
        static final OnNode NONE = new OnNode(0, "");

        /** Among equal counts, older siblings come first: in a rolling update they are the next to end. */
        static final Comparator<OnNode> EMPTIEST =
                Comparator.comparingInt(OnNode::count).thenComparing(OnNode::newest, BY_NUMBER);

        OnNode with(String name) {
            return new OnNode(count + 1, BY_NUMBER.compare(name, newest) > 0 ? name : newest);
        }
    }

    private final Map<ProcessId, OnNode> nodes = new HashMap<>();

    /** The start of the name that an actor has in common with its siblings; empty if it cannot have any. */
    static Optional<ActorName> prefix(ActorSpec actor) {
        int end = actor.name().lastIndexOf(SEPARATOR) + 1;
        return end == 0
                ? Optional.empty()
                : Optional.of(new ActorName(actor.namespace(), actor.name().substring(0, end)));
    }

    /** Finds the placed actors whose names begin with the prefix. Finds none if there are too many to count. */
    static Siblings of(ActorName prefix, Directory directory) {
        var siblings = new Siblings();
        var end = new ActorName(prefix.namespace(), prefix.name() + Character.MAX_VALUE);
        var named = directory.names().subMap(prefix, end);
        if (named.size() > MAX_COUNTED) return siblings;
        named.forEach((name, id) ->
                hostOf(directory.view().actors().get(id), directory).ifPresent(at -> siblings.add(name.name(), at)));
        return siblings;
    }

    /** An actor that waits for its bundle counts on the bundle's node. */
    private static Optional<ProcessId> hostOf(ActorRecord actor, Directory directory) {
        return actor.host()
                .or(() -> actor.spec()
                        .bundle()
                        .flatMap(bundle ->
                                directory.reservations().get(bundle.group()).node(bundle.index())));
    }

    void add(String name, ProcessId host) {
        nodes.put(host.node(), on(host.node()).with(name));
    }

    /** Negative if the first node is the better place for another sibling. */
    int compare(ProcessId node, ProcessId other) {
        return nodes.isEmpty() ? 0 : OnNode.EMPTIEST.compare(on(node), on(other));
    }

    private OnNode on(ProcessId node) {
        return nodes.getOrDefault(node.node(), OnNode.NONE);
    }
}
