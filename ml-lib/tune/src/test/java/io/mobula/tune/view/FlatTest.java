package io.mobula.tune.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FlatTest {
    @Test
    void aRealNumberKeepsFourDigitsAtAnySize() {
        Map.of(
                        0.1f,
                        "0.1000",
                        0.000_012_346,
                        "1.235e-05",
                        -0.012_346,
                        "-0.01235",
                        1_234_567.5,
                        "1.235e+06",
                        123_456_789.0,
                        "123456789",
                        2e12,
                        "2.000e+12",
                        2_000_000_000_000L,
                        "2000000000000")
                .forEach((number, text) -> assertEquals(text, Flat.text(number)));
    }
}
