package io.mobula.controlapi.assets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AssetGraphTest {
    private static AssetGraph around(String asset, int limit, Map<String, List<String>> inputs) {
        var lineage = new Lineage(inputs);
        return AssetGraph.of(lineage.around(asset), limit, lineage, _ -> "fresh");
    }

    private static List<String> names(AssetGraph graph) {
        return graph.groups().getFirst().nodes().stream()
                .map(AssetGraph.Node::name)
                .toList();
    }

    @Test
    void aCycleIsDrawnWithoutOneOfItsEdges() {
        AssetGraph graph = around("a", 10, Map.of("a", List.of("a", "a/b"), "a/b", List.of("a")));
        assertEquals(List.of("a/b", "a"), names(graph));
        assertEquals(1, graph.groups().getFirst().edges().size());
    }

    @Test
    void aLongChainIsCutAroundTheAsset() {
        var inputs = new HashMap<String, List<String>>();
        for (int i = 1; i < 20_000; i++) inputs.put("t" + i, List.of("t" + (i - 1)));
        AssetGraph graph = around("t500", 5, inputs);
        assertEquals(20_000, graph.total());
        assertEquals(List.of("t498", "t499", "t500", "t501", "t502"), names(graph));
    }

    @Test
    void aLongNameLosesItsMiddleButNoHalfOfACharacter() {
        AssetGraph graph = around("😀".repeat(50), 1, Map.of());
        assertEquals(
                "😀".repeat(10) + "…" + "😀".repeat(21),
                graph.groups().getFirst().nodes().getFirst().title());
    }
}
