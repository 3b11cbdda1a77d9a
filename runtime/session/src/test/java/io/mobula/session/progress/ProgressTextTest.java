package io.mobula.session.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressTextTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void theTimeLeftFollowsTheRateSinceTheFirstLine() {
        var text = new ProgressText("fit", "tasks", Optional.of(10_000L));
        assertEquals("[##########----------] 5,000 of 10,000 tasks: fit", text.line(5_000, 0));
        assertEquals(
                "[############--------] 6,000 of 10,000 tasks, about 40 s left: fit", text.line(6_000, 10 * SECOND));
        assertEquals(
                "[############--------] 6,000 of 10,000 tasks, about 4 min left: fit", text.line(6_000, 60 * SECOND));
    }

    @Test
    void anInputWithoutASizeHasNoBar() {
        assertEquals(
                "1,200 items: map of fit", new ProgressText("map of fit", "items", Optional.empty()).line(1_200, 0));
    }

    @Test
    void aNameCannotSteerTheTerminal() {
        String line = new ProgressText("a\n\033[2J", "items", Optional.empty()).line(1, 0);
        assertFalse(line.chars().anyMatch(Character::isISOControl), line);
    }
}
