package io.mobula.serve.openai;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.serve.infer.BadRequest;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenAiFormatsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String LONG = "x".repeat(ModelRequest.BEGINNING_CHARS);

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private static Optional<String> key(String fields) {
        return ModelRequest.parse(json("{" + fields + ", 'model': 'm'}")).key();
    }

    private static String chat(String system, String user, String later) {
        return key("'messages': [{'role': 'system', 'content': '%s'}, {'content': '%s', 'role': 'user'}%s]"
                        .formatted(system, user, later))
                .orElseThrow();
    }

    @Test
    void requestsWithTheSameBeginningHaveOneKey() {
        String later = ", {'role': 'assistant', 'content': null}, {'role': 'user', 'content': [{'text': 'more'}]}";
        assertEquals(chat("s", "hello", ""), chat("s", "hello", later));
        assertEquals(chat("s", LONG + "a", ""), chat("s", LONG + "b", ""));
        assertEquals(key("'prompt': '" + LONG + "a'"), key("'prompt': ['" + LONG + "b']"));
        assertEquals(key("'prompt_cache_key': 'k', 'prompt': 'a'"), key("'prompt': 'b', 'prompt_cache_key': 'k'"));
    }

    @Test
    void aSharedSystemPromptDoesNotSendAllConversationsToOneReplica() {
        assertNotEquals(chat(LONG + LONG, "hello", ""), chat(LONG + LONG, "good day", ""));
        assertNotEquals(chat(LONG + "a", "hello", ""), chat(LONG + "b", "hello", ""));
        assertEquals(Optional.empty(), key("'input': ['a text', [1, 2]]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{'model': 1}",
                "{'a': {'model': 'm'}}",
                "{'model': 'm', 'messages': [{'content': [",
                "{'model': 'm', 'messages': ["
            })
    void aBodyWithoutAModelIsRefused(String body) {
        assertThrows(BadRequest.class, () -> ModelRequest.parse(json(body)));
    }

    @Test
    void eventsCountAsTokensUntilTheEngineStatesTheNumber() {
        var counter = new TokenCounter(true);
        assertEquals(0, counter.add(json(": ping\n\ndata: {'choices': [{'delta': {'content': ''}}]}\n\ndata: {'cho")));
        assertEquals(2, counter.add(json("ices': [{'delta': {'content': 'a'}}, {'text': 'b'}]}\r\n\r\n")));
        assertEquals(0, counter.add(json("data: {'usage': null}\n\ndata: {'usage': {'completion_tokens': 'x'}}\n\n")));
        assertEquals(3, counter.add(json("data: {'usage': {'completion_tokens': 5}}\n\ndata: [DONE]\n\n")));
        assertEquals(0, counter.end());
    }

    @Test
    void theRateAndTheFirstTokenCoverTenSeconds() {
        var meter = new TokenMeter(0);
        meter.began(SECOND / 4, 15 * SECOND);
        meter.generated(30, 15 * SECOND);
        TokenFigures figures = meter.figures(20 * SECOND);
        assertEquals(3, figures.tokensPerSecond());
        assertEquals(250, figures.firstP50Millis(), 15);
        assertEquals(new TokenFigures(30, 0, 0, 0), meter.figures(25 * SECOND));
    }
}
