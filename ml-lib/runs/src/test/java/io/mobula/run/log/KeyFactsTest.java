package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.record.RecordCodec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeyFactsTest {
    private static KeyFacts facts(Map<String, String> parts) {
        var facts = new KeyFacts("step");
        facts.addEach("one of many", name -> name, parts);
        return facts;
    }

    private static String explain(Map<String, String> before, Map<String, String> now) {
        return facts(now).explainMiss(facts(before).fingerprint("old"), List.of("new"));
    }

    @Test
    void aCoarseFactIsNamedOnlyIfNoExactOneDiffers() {
        Map<String, String> before = Map.of("the rate", "1", KeyFacts.VALUES, "1");
        assertEquals("the rate has changed", explain(before, Map.of("the rate", "2", KeyFacts.VALUES, "2")));
        assertEquals(
                "a value that it gets has changed", explain(before, Map.of("the rate", "1", KeyFacts.VALUES, "2")));
        assertEquals("its key has changed", explain(before, before));
    }

    @Test
    void aRenamedValueIsNoReason() {
        assertEquals("c is added", explain(Map.of("a", "1"), Map.of("b", "1", "c", "2")));
    }

    @Test
    void aResultThatIsGoneHasExpiredInAnyOrderOfItsSets() {
        StoredFingerprint last = facts(Map.of(KeyFacts.ORDER, "ab")).fingerprint("plain");
        assertEquals(
                "its result has expired",
                facts(Map.of(KeyFacts.ORDER, "ba")).explainMiss(last, List.of("plain", "ordered")));
    }

    @Test
    void manyPartsAndLongNamesTakeLittleSpace() {
        var parts = new TreeMap<String, String>();
        for (int i = 0; i <= KeyFacts.MAX_NAMED; i++) parts.put("part " + i, "1");
        var changed = new TreeMap<>(parts);
        changed.put("part 3", "2");
        assertEquals("one of many has changed", explain(parts, changed));
        String large = "x".repeat(10_000);
        assertTrue(RecordCodec.bytes(facts(Map.of(large, large)).fingerprint("key")).length < 300);
    }
}
