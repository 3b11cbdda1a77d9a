package io.mobula.serve.openai;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.http.Answer;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes errors as OpenAI does: {@code {"error": {"message": …, "type": …, "param": …, "code": …}}}. */
public final class OpenAiErrors {
    private static final int MAX_READ_BYTES = 64 << 10;

    private OpenAiErrors() {}

    public static Answer unknownModel(String message) {
        return Answer.json(404, body(404, message, Optional.of("model_not_found")));
    }

    /** Converts an error of Mobula or of a server, unless it has this form. Other answers stay as they are. */
    public static Answer converted(Answer answer) {
        if (answer.status() < 400 || answer.body().length > MAX_READ_BYTES) return answer;
        String message = new String(answer.body(), UTF_8);
        try {
            JsonNode error = JsonMapper.shared().readTree(answer.body()).path("error");
            if (error.isObject()) return answer;
            if (error.isString()) message = error.stringValue();
        } catch (JacksonException plainText) {
            // The text is the message.
        }
        Optional<String> code = answer.status() == 401 ? Optional.of("invalid_api_key") : Optional.empty();
        var headers = answer.headers().stream()
                .filter(header -> !header.name().regionMatches(true, 0, "content-", 0, "content-".length()))
                .toList();
        String text = message.isBlank() ? "Status " + answer.status() : message;
        return new Answer(answer.status(), "application/json", headers, body(answer.status(), text, code));
    }

    /** The last event of a stream that has failed. OpenAI's clients raise an exception with its message. */
    public static byte[] event(Answer failure) {
        return ("data: " + new String(converted(failure).body(), UTF_8) + "\n\n").getBytes(UTF_8);
    }

    private static byte[] body(int status, String message, Optional<String> code) {
        ObjectNode body = JsonMapper.shared().createObjectNode();
        body.putObject("error")
                .put("message", message)
                .put("type", status < 500 ? "invalid_request_error" : "server_error")
                .putNull("param")
                .put("code", code.orElse(null));
        return JsonMapper.shared().writeValueAsBytes(body);
    }
}
