package io.mobula.run.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {
    @ParameterizedTest
    @CsvSource({
        "PT-5S,0 ms",
        "PT1S,1 s",
        "PT1.999S,1999 ms",
        "PT119S,119 s",
        "PT2M,2 min",
        "PT119M59S,119 min",
        "PT47H59M,47 h",
        "P2DT23H,2 days"
    })
    void aTimeIsRoundedDownToOneUnit(Duration time, String expected) {
        assertEquals(expected, Words.time(time));
    }
}
