package io.mobula.services;

import io.mobula.cli.job.Target;
import io.mobula.cli.watch.WatchSource.Event;
import io.mobula.cli.watch.WatchSource.EventReader;
import io.mobula.core.control.ClusterView;
import io.mobula.watch.ClusterNews;
import io.mobula.watch.NodeEvent;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Merges the events of all nodes into one sequence. An event that several nodes noticed is shown once, as reported by
 * the earliest.
 */
final class ClusterEvents implements EventReader {
    private static final int MOST_KEYS = 20_000;

    private final Target target;
    private final Instant since;

    /**
     * The number of the last event received from each node, by its name, and from each executor. The numbers continue
     * when a node restarts.
     */
    private final Map<String, Long> heard = new HashMap<>();

    private final Set<String> keys = new LinkedHashSet<>();
    private final Set<String> serverSessions = new HashSet<>();
    private List<String> silent = List.of();

    ClusterEvents(Target target, Instant since) {
        this.target = target;
        this.since = since;
    }

    @Override
    public List<Event> next() {
        EachNode.Answers<WatchAnswer> answers = EachNode.of(target)
                .each((node, client) -> client.ask(new WatchAsk.Events(
                        heard.getOrDefault(source(node), 0L), since.toEpochMilli(), WatchAsk.MOST_EVENTS)));
        silent = answers.silent();
        var events = new ArrayList<NodeEvent>();
        for (EachNode.Answer<WatchAnswer> answer : answers.given()) {
            if (!(answer.value() instanceof WatchAnswer.Events found)) throw JobsService.unexpected();
            heard.put(source(answer.node()), found.last());
            events.addAll(found.events());
        }
        events.sort(Comparator.comparingLong(NodeEvent::epochMillis)
                .thenComparing(NodeEvent::source)
                .thenComparingLong(NodeEvent::sequence));
        for (NodeEvent event : events)
            if (event.subject().equals(ClusterNews.SERVER_SESSION)) serverSessions.add(event.text());
        return events.stream()
                .filter(event -> !event.subject().equals(ClusterNews.SERVER_SESSION)
                        && !serverSessions.contains(event.subject()))
                .filter(event -> event.key().isEmpty() || isNew(event.key()))
                .map(event -> new Event(
                        event.epochMillis(),
                        event.severity().name(),
                        event.source(),
                        event.subject(),
                        event.text(),
                        event.facts()))
                .toList();
    }

    private static String source(ClusterView.Node node) {
        return node.process().isExecutor() ? node.process().toString() : node.name();
    }

    private boolean isNew(String key) {
        if (keys.size() >= MOST_KEYS) keys.remove(keys.iterator().next());
        return keys.add(key);
    }

    @Override
    public List<String> silent() {
        return silent;
    }
}
