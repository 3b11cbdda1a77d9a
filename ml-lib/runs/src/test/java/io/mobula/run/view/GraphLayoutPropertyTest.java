package io.mobula.run.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.view.GraphLayout.Node;
import io.mobula.run.view.GraphLayout.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Random graphs with frames are judged by the geometry of their drawings. */
class GraphLayoutPropertyTest {
    @Test
    void stepsLieInTheirFramesBelowTheirInputsAndNeverOverlap() {
        for (int seed = 0; seed < 200; seed++) {
            var nodes = new ArrayList<Node>();
            if (seed % 2 == 0) nodes.add(new Node("", List.of(), 5));
            addSteps("", List.of(), nodes, new Random(seed));
            GraphLayout.Drawing drawing = GraphLayout.of(nodes);
            Map<String, Place> places =
                    drawing.places().stream().collect(Collectors.toMap(Place::path, place -> place));
            assertEquals(nodes.size(), places.size());
            var page = new Place("", true, 0, 0, drawing.width(), drawing.height());
            for (Node node : nodes) {
                Place place = places.get(node.path());
                String label = "seed " + seed + ", step " + node.path();
                assertTrue(contains(page, place), label);
                for (Place other : places.values()) {
                    if (isInside(other.path(), node.path()))
                        assertTrue(place.isFrame() && contains(place, other), label);
                    else if (!other.equals(place) && !isInside(node.path(), other.path()))
                        assertFalse(overlap(place, other), label);
                }
                for (String before : node.after())
                    assertTrue(places.get(before).y() + places.get(before).height() < place.y(), label);
            }
            for (GraphLayout.Line line : drawing.lines())
                assertEquals(
                        line.isArrow(),
                        places.values().stream()
                                .anyMatch(place ->
                                        place.y() == line.endY() && place.x() + place.width() / 2 == line.endX()),
                        "seed " + seed + ": exactly the arrows end on top of a step");
        }
    }

    @Test
    void arrowsIntoTheStepsOfOneFrameEndAtThatFrame() {
        GraphLayout.Drawing drawing = GraphLayout.of(List.of(
                new Node("load", List.of(), 4),
                new Node("fit", List.of(), 3),
                new Node("fit/a", List.of("load"), 1),
                new Node("fit/b", List.of("load"), 1)));
        assertEquals(
                List.of(drawing.places().get(1).y()),
                drawing.lines().stream().map(GraphLayout.Line::endY).toList());
    }

    /** A step may wait for earlier steps of its own frame and of those around it. */
    private static void addSteps(String frame, List<String> outer, List<Node> nodes, Random random) {
        var visible = new ArrayList<>(outer);
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            String path = frame + "s" + left;
            nodes.add(new Node(
                    path, visible.stream().filter(_ -> random.nextInt(3) == 0).toList(), 1 + random.nextInt(30)));
            if (frame.length() < 6 && random.nextInt(4) == 0) addSteps(path + "/", visible, nodes, random);
            visible.add(path);
        }
    }

    private static boolean isInside(String path, String frame) {
        return frame.isEmpty() ? !path.isEmpty() : path.startsWith(frame + "/");
    }

    private static boolean contains(Place outer, Place inner) {
        return outer.x() <= inner.x()
                && outer.y() <= inner.y()
                && inner.x() + inner.width() <= outer.x() + outer.width()
                && inner.y() + inner.height() <= outer.y() + outer.height();
    }

    private static boolean overlap(Place one, Place other) {
        return one.x() < other.x() + other.width()
                && other.x() < one.x() + one.width()
                && one.y() < other.y() + other.height()
                && other.y() < one.y() + one.height();
    }
}
