package io.mobula.data.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class KnownAnswersTest {
    private final KnownAnswers<String> answers = new KnownAnswers<>();
    private final StringBuilder asked = new StringBuilder();

    private void ask(String question, int answerChars) {
        assertEquals(question.repeat(answerChars), answers.get(question, () -> {
            asked.append(question);
            return question.repeat(answerChars);
        }));
    }

    @Test
    void forgetsTheLeastRecentlyUsedAnswerWhenItIsFull() {
        for (String question : List.of("a", "b", "a", "c", "a", "b")) ask(question, KnownAnswers.MAX_CHARS / 2 - 1);

        assertEquals("abcb", asked.toString());
    }

    @Test
    void anAnswerThatIsTooLargeDisplacesNothing() {
        for (int round = 0; round < 2; round++) {
            ask("a", 1);
            ask("b", KnownAnswers.MAX_CHARS);
        }

        assertEquals("abb", asked.toString());
    }
}
