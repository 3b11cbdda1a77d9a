package io.mobula.controlapi.assets;

import io.mobula.run.view.GraphLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The schema {@code AssetGraph}. */
record AssetGraph(int total, List<Group> groups) {
    /** The room for the line with the state. It is fixed, so that the nodes stay in place when states change. */
    private static final int STATE_CHARS = 8;

    private static final int MAX_TITLE_CHARS = 32;

    record Group(int width, int height, List<Node> nodes, List<Edge> edges) {}

    record Node(String name, String title, String state, List<String> inputs, int x, int y, int width, int height) {}

    record Edge(String path, boolean arrow) {}

    /** Draws the first of these assets. */
    static AssetGraph of(List<String> assets, int limit, Lineage lineage, UnaryOperator<String> stateOf) {
        return new AssetGraph(
                assets.size(),
                lineage.groups(assets.stream().limit(limit).toList()).stream()
                        .map(group -> draw(lineage.inputsFirst(group), lineage, stateOf))
                        .toList());
    }

    /** The layout takes a slash for a frame, so its paths are the positions in the list. */
    private static Group draw(List<String> assets, Lineage lineage, UnaryOperator<String> stateOf) {
        var paths = new HashMap<String, String>();
        var boxes = new ArrayList<GraphLayout.Node>();
        for (String asset : assets) {
            List<String> earlier = lineage.inputsOf(asset).stream()
                    .map(paths::get)
                    .filter(Objects::nonNull)
                    .toList();
            String path = Integer.toString(boxes.size());
            paths.put(asset, path);
            boxes.add(new GraphLayout.Node(
                    path, earlier, Math.max(STATE_CHARS, title(asset).length())));
        }
        GraphLayout.Drawing drawing = GraphLayout.of(boxes);
        var nodes = new ArrayList<Node>();
        for (GraphLayout.Place place : drawing.places()) {
            String asset = assets.get(Integer.parseInt(place.path()));
            nodes.add(new Node(
                    asset,
                    title(asset),
                    stateOf.apply(asset),
                    lineage.inputsOf(asset).stream().filter(paths::containsKey).toList(),
                    place.x(),
                    place.y(),
                    place.width(),
                    place.height()));
        }
        return new Group(
                drawing.width(),
                drawing.height(),
                nodes,
                drawing.lines().stream()
                        .map(line -> new Edge(line.path(), line.isArrow()))
                        .toList());
    }

    /** Long names are often paths, which differ at their ends. */
    private static String title(String name) {
        if (name.codePointCount(0, name.length()) <= MAX_TITLE_CHARS) return name;
        int head = MAX_TITLE_CHARS / 3;
        return name.substring(0, name.offsetByCodePoints(0, head)) + "…"
                + name.substring(name.offsetByCodePoints(name.length(), head + 1 - MAX_TITLE_CHARS));
    }
}
