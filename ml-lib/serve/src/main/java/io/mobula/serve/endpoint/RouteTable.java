package io.mobula.serve.endpoint;

import io.mobula.serve.endpoint.Catalog.Target;
import io.mobula.serve.http.PathTemplate;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RequestTarget;
import io.mobula.serve.http.RouteKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the routes for the path of a request. Immutable. */
public final class RouteTable {
    /** A route whose path fits a request, with the values of its parameters. */
    record Match(Target route, Map<String, String> parameters) {}

    private record Templated(PathTemplate template, Target route) {}

    private final List<Target> all;

    /** The routes without parameters, by their decoded paths. */
    private final Map<String, List<Match>> fixed = new HashMap<>();

    /** The narrowest first. */
    private final List<Templated> templates = new ArrayList<>();

    public RouteTable(List<Target> routes) {
        all = routes.stream()
                .sorted(Comparator.comparing(route -> route.key().method().equals(RouteKey.ANY)))
                .toList();
        for (Target route : all) {
            PathTemplate template = route.key().template();
            if (template.names().isEmpty())
                fixed.computeIfAbsent(RequestTarget.decoded(route.key().path()), _ -> new ArrayList<>())
                        .add(new Match(route, Map.of()));
            else templates.add(new Templated(template, route));
        }
        templates.sort(Comparator.comparing(Templated::template));
    }

    List<Target> all() {
        return all;
    }

    /**
     * The routes whose paths fit the request, the narrowest first. A path belongs to the deployment of its narrowest route, so the routes of other deployments are left out.
     *
     * <p>Cost: one lookup if a route without parameters takes the request; otherwise linear in the number of templates.
     */
    List<Match> find(Request request) {
        List<Match> exact = fixed.getOrDefault(request.path(), List.of());
        for (Match match : exact) if (match.route.key().takes(request.method())) return exact;
        if (templates.isEmpty() || request.path().startsWith("/-/")) return exact;
        var found = new ArrayList<>(exact);
        List<String> segments = PathTemplate.segmentsOf(request);
        for (Templated each : templates) {
            String deployment = each.route.deployment().name();
            if (found.isEmpty() || found.getFirst().route.deployment().name().equals(deployment))
                each.template.match(segments).ifPresent(values -> found.add(new Match(each.route, values)));
        }
        return found;
    }
}
