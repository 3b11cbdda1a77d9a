package io.mobula.serve.openai;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.infer.BadRequest;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * The fields of a request that choose its deployment and its replica.
 *
 * @param key equal for requests with the same beginning, whose tokens an engine may have in its cache; empty for a
 *     request without a prompt, such as one for embeddings
 */
public record ModelRequest(String model, Optional<String> key) {
    /** So many characters of the user's first text belong to the beginning. */
    static final int BEGINNING_CHARS = 256;

    /** The listener has limited the size of the body. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Throws {@link BadRequest} unless the body is an object of JSON with a model. */
    public static ModelRequest parse(byte[] body) {
        String model = null;
        String chosenKey = null;
        String instructions = "";
        String beginning = null;
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) throw new BadRequest("The body must be an object of JSON");
            for (String field = json.nextName(); field != null; field = json.nextName()) {
                boolean isText = json.nextToken() == JsonToken.VALUE_STRING;
                switch (field) {
                    case "model" -> model = isText ? json.getString() : null;
                    case "prompt_cache_key" -> chosenKey = isText ? hash(json.getString()) : null;
                    case "instructions" -> instructions = isText ? hash(json.getString()) : "";
                    case "messages", "input" -> beginning = ofMessages(json);
                    case "prompt" -> beginning = hash(cut(scalars(json)));
                    default -> {}
                }
                json.skipChildren();
            }
        } catch (JacksonException malformed) {
            throw new BadRequest("The body is not valid JSON: " + malformed.getOriginalMessage());
        }
        if (model == null) throw new BadRequest("The body needs the field \"model\", with the name of a deployment");
        if (chosenKey != null) return new ModelRequest(model, Optional.of(chosenKey));
        return new ModelRequest(model, beginning == null ? Optional.empty() : Optional.of(instructions + beginning));
    }

    /** Hashes the messages up to the user's first one, so that all turns of a conversation get one key. Null without a user's message. */
    private static @Nullable String ofMessages(JsonParser json) {
        if (json.currentToken() != JsonToken.START_ARRAY) return null;
        var sum = new CRC32C();
        boolean hasUser = false;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (hasUser || json.currentToken() != JsonToken.START_OBJECT) {
                json.skipChildren();
                continue;
            }
            String content = "";
            for (String field = json.nextName(); field != null; field = json.nextName()) {
                json.nextToken();
                if (field.equals("role")) hasUser = scalars(json).equals("user");
                else if (field.equals("content")) content = scalars(json);
                else json.skipChildren();
            }
            sum.update((hasUser ? cut(content) : content).getBytes(UTF_8));
        }
        return hasUser ? Long.toHexString(sum.getValue()) : null;
    }

    /** Joins the texts and numbers of the current value, which may be a list of parts or of tokens. */
    private static String scalars(JsonParser json) {
        var text = new StringBuilder();
        int depth = 0;
        for (JsonToken token = json.currentToken(); ; token = json.nextToken()) {
            if (token.isStructStart()) depth++;
            else if (token.isStructEnd()) depth--;
            else if (token.isScalarValue()) text.append(json.getString());
            if (depth == 0) return text.toString();
        }
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), BEGINNING_CHARS));
    }

    private static String hash(String text) {
        var sum = new CRC32C();
        sum.update(text.getBytes(UTF_8));
        return Long.toHexString(sum.getValue());
    }
}
