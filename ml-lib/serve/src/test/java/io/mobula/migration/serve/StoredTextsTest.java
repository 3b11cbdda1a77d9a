package io.mobula.migration.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.serve.monitor.VersionLabel;
import io.mobula.serve.routing.KeyRule;
import io.mobula.serve.routing.KeySource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredTextsTest {
    private static final Components NONE = new Components(KeyRule.class.getClassLoader(), Map.of());

    @ParameterizedTest
    @CsvSource({
        "own,,, true",
        "shared HEADER X-Session, HEADER, X-Session, false",
        "own FIELD first name, FIELD, first name, true",
        "own PATH a, PATH, a, true",
        "shared QUERY q, QUERY, q, false"
    })
    void readsTheRulesForKeys(String text, KeySource.Part part, String name, boolean objectPerKey) {
        var source = Optional.ofNullable(part).map(where -> new KeySource(where, name));
        assertEquals(new KeyRule(source, objectPerKey), RouteTexts.keyRule(NONE, text));
    }

    private static List<Object> identity(String starter) {
        Object identity = StarterNames.identity(NONE, starter);
        return Stream.of("label", "entryHash", "modelReference")
                .map(name -> Components.of(identity, name))
                .toList();
    }

    @Test
    void readsTheFactsInTheNameOfAStarter() {
        var label = new VersionLabel(5, Optional.of(new VersionLabel.Model("delays@7", "cd")));
        assertEquals(
                List.of(Optional.of(label), Optional.of("ab"), Optional.of("delays@7")),
                identity("starter m 1f time=5 entry=ab name=delays%407 hash=cd with model delays@7"));
        assertEquals(
                List.of(Optional.empty(), Optional.empty(), Optional.of("delays@7")),
                identity("starter m 1f with model delays@7"));
        assertEquals(List.of(Optional.empty(), Optional.empty(), Optional.empty()), identity("starter m 1f"));
    }
}
