package io.mobula.controlapi.assets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlowReadTest {
    private long nowNanos;
    private int reads;
    private final SlowRead<Integer> shared = new SlowRead<>(() -> nowNanos);

    private int read(String question, Duration time) {
        return shared.get(question, () -> {
            nowNanos += time.toNanos();
            return ++reads;
        });
    }

    @Test
    void onlyASlowAnswerIsKeptAndOnlyForItsQuestion() {
        assertEquals(1, read("a", Duration.ofMillis(100)));
        assertEquals(2, read("a", Duration.ofSeconds(1)));
        assertEquals(3, read("b", Duration.ZERO));
        nowNanos += Duration.ofSeconds(5).toNanos() - 1;
        assertEquals(2, read("a", Duration.ZERO));
        nowNanos++;
        assertEquals(4, read("a", Duration.ZERO));
    }
}
