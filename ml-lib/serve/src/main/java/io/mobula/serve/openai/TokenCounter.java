package io.mobula.serve.openai;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Counts the generated tokens in the body of one answer. Each event with text counts as one token, until the engine
 * states the number in {@code usage}. Confined to one thread.
 */
public final class TokenCounter {
    /** Longer events and answers are not read. */
    private static final int MAX_JSON_BYTES = 1 << 20;

    private static final byte[] DATA = {'d', 'a', 't', 'a', ':'};
    private static final List<String> TEXTS = List.of(
            "/text",
            "/delta/content",
            "/delta/reasoning_content",
            "/delta/reasoning",
            "/delta/tool_calls/0/function/arguments");
    private static final List<String> TOTALS =
            List.of("/usage/completion_tokens", "/usage/output_tokens", "/response/usage/output_tokens");

    private final boolean hasEvents;

    /** The unfinished line of a stream, or the whole answer. */
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

    private long counted;

    /** @param hasEvents whether the body consists of server-sent events; otherwise it is one object of JSON */
    public TokenCounter(boolean hasEvents) {
        this.hasEvents = hasEvents;
    }

    /** Returns the number of new tokens in the next part of the body. */
    public long add(byte[] part) {
        long before = counted;
        int start = 0;
        for (int i = 0; hasEvents && i < part.length; i++) {
            if (part[i] != '\n') continue;
            keep(part, start, i);
            byte[] line = take();
            if (line.length > DATA.length && Arrays.equals(line, 0, DATA.length, DATA, 0, DATA.length))
                read(line, DATA.length);
            start = i + 1;
        }
        keep(part, start, part.length);
        return counted - before;
    }

    /** Returns the number of tokens that only the complete body shows. */
    public long end() {
        long before = counted;
        if (!hasEvents) read(take(), 0);
        return counted - before;
    }

    private void keep(byte[] part, int from, int to) {
        if (pending.size() <= MAX_JSON_BYTES) pending.write(part, from, to - from);
    }

    private byte[] take() {
        byte[] bytes = pending.size() > MAX_JSON_BYTES ? new byte[0] : pending.toByteArray();
        pending.reset();
        return bytes;
    }

    private void read(byte[] bytes, int offset) {
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(bytes, offset, bytes.length - offset);
        } catch (JacksonException noJson) {
            return; // such as [DONE]
        }
        if (hasEvents) {
            if (hasText(json.path("delta"))) counted++; // an event of /v1/responses
            for (JsonNode choice : json.path("choices"))
                if (TEXTS.stream().map(choice::at).anyMatch(TokenCounter::hasText)) counted++;
        }
        for (String total : TOTALS) counted = Math.max(counted, json.at(total).asLong(0));
    }

    private static boolean hasText(JsonNode value) {
        return value.isString() && !value.stringValue().isEmpty();
    }
}
