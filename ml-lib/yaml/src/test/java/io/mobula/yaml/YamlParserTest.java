package io.mobula.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlParserTest {
    @Test
    void eachValueKnowsItsLineAndColumn() {
        YamlNode second = parse("name: a\nsteps:\n  - one\n  - two\n")
                .get("steps")
                .items()
                .get(1);
        assertEquals("two", second.text());
        assertEquals(new Place("f.yaml", 4, 5), second.place());
    }

    @Test
    void anAliasStandsForTheValueOfItsAnchor() {
        assertEquals(3, parse("a: &n 3\nb: *n\n").get("b").whole());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: 1;a: 2      | 2 | is given twice, first in line 1
            a: 1;---;b: 2  | 2 | only one document
            a: 1;b: *none  | 2 | has the anchor &none
            a: !type 1     | 1 | tags are not supported
            a: &x {b: 1};<<: *x | 2 | no merge key
            """)
    void aMistakeNamesItsLine(String lines, int line, String problem) {
        Mistake mistake = assertThrows(Mistake.class, () -> parse(lines.replace(';', '\n')));
        assertEquals(line, mistake.place().line());
        assertTrue(mistake.getMessage().contains(problem), mistake::getMessage);
    }

    @Test
    void readsOnAfterARepeatedKey() {
        var lines = new ArrayList<Integer>();
        YamlParser.parse(
                "f.yaml",
                "a: 1\na: 2\na: 3\n".getBytes(UTF_8),
                mistake -> lines.add(mistake.place().line()));
        assertEquals(List.of(2, 3), lines);
    }

    @Test
    void aliasesCountTowardsTheLimitOfValues() {
        var text = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 20; i++) text.append("a" + i + ": &a" + i + " [*a" + (i - 1) + ", *a" + (i - 1) + "]\n");
        Mistake mistake = assertThrows(Mistake.class, () -> parse(text.toString()));
        assertTrue(mistake.getMessage().contains("more than 100,000 values"), mistake::getMessage);
    }

    private static YamlNode parse(String text) {
        return YamlParser.parse("f.yaml", text.getBytes(UTF_8));
    }
}
