package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.TraceSpan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortTextTest {
    @ParameterizedTest
    @CsvSource({"abcd,4,abcd", "abcde,4,abc…", "ab😀e,4,ab…", "a😀de,4,a😀…", "😀c,2,…", "ab,1,…", "ab,0,…"})
    void aCutIsMarkedAndSplitsNoCharacter(String text, int maxChars, String expected) {
        assertEquals(expected, ShortText.of(text, maxChars));
    }

    @Test
    void theProblemOfASpanKeepsWholeCharacters() {
        var problem = new TraceSpan.Problem("failed", "😀".repeat(600), "");
        assertEquals("😀".repeat(499) + "…", problem.message());
    }
}
