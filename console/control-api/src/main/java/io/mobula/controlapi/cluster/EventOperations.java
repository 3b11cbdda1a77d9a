package io.mobula.controlapi.cluster;

import io.mobula.cli.watch.WatchSource.Event;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.operation.TextSearch;
import io.mobula.report.EventFields;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the cluster's events. */
public record EventOperations(ClusterReads reads) implements Operations {
    private static final List<String> SEVERITIES = List.of("INFO", "WARNING", "ERROR");

    private record ClusterEvent(
            Instant time, String severity, String source, String subject, String text, Optional<String> kind) {
        static ClusterEvent of(Event event) {
            return new ClusterEvent(
                    Instant.ofEpochMilli(event.epochMillis()),
                    event.severity(),
                    event.source(),
                    event.subject(),
                    event.text(),
                    event.fields().kind());
        }
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of("listEvents", this::list);
    }

    private Reply list(ApiRequest request) {
        int severity = request.query("severity").map(SEVERITIES::indexOf).orElse(0);
        long since = request.query("since").map(EventOperations::epochMillis).orElse(Long.MIN_VALUE);
        boolean withInternal = Boolean.parseBoolean(request.query("internal").orElseThrow());
        Optional<String> kind = request.query("kind");
        var search = new TextSearch(request);
        EventCache.Events known = reads.events();
        Set<String> commands = known.ofCluster().stream()
                .filter(event -> !withInternal && event.fields().is(EventFields.Kind.COMMAND_BEGAN))
                .map(Event::subject)
                .collect(Collectors.toSet());
        List<Event> matching = known.ofCluster().stream()
                .filter(event -> event.epochMillis() >= since && SEVERITIES.indexOf(event.severity()) >= severity)
                .filter(event -> kind.isEmpty() || kind.equals(event.fields().kind()))
                .filter(event -> withInternal || !InternalActors.isRoutine(event))
                .filter(event -> !(event.severity().equals("INFO") && commands.contains(event.subject())))
                .filter(event ->
                        search.test(event.text()) || search.test(event.subject()) || search.test(event.source()))
                .toList();
        return Reply.json(GatheredPage.of(Page.of(matching, request.paging()).map(ClusterEvent::of), known.silent()));
    }

    private static long epochMillis(String time) {
        try {
            return OffsetDateTime.parse(time).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw ApiException.badRequest("The parameter since is not a time. Pass one such as 2026-11-30T21:45:00Z.");
        }
    }
}
