package io.mobula.serve.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class GaugesTest {
    private static final String TEXT = """
            # TYPE waiting gauge
            waiting{engine="0",model="a} 9"} 1.0
            waiting{engine="1"} 2e1 1700000000000
            waiting_by_reason{reason="room"} 5000
            engine:running 300
            # TYPE unused gauge
            # TYPE answered counter
            answered 7
            endless +Inf
            """;

    @Test
    void addsAllSamplesOfTheNames() throws IOException {
        assertEquals(321, Gauges.sum(TEXT, List.of("waiting", "engine:running")));
    }

    @Test
    void refusesANameWithoutAUsableSample() {
        for (String name : List.of("running", "unused", "answered", "endless"))
            assertThrows(IOException.class, () -> Gauges.sum(TEXT, List.of("waiting", name)), name);
    }
}
