package io.mobula.serve.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.Form;
import io.mobula.serve.http.Request;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Forms;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Finds the key in an HTTP request. */
public record KeySource(Part part, String name) {
    /** The controller stores these names. */
    public enum Part {
        HEADER,
        PATH,
        QUERY,
        FIELD;

        public String noun() {
            return switch (this) {
                case HEADER -> "header";
                case PATH -> "path parameter";
                case QUERY -> "query parameter";
                case FIELD -> "JSON field";
            };
        }
    }

    private static final JsonFactory JSON = new JsonFactory();

    /** Returns empty if the request has no key. Throws {@link BadRequest} if it has several, or one that is no text. */
    Optional<String> find(Request request) {
        return switch (part) {
            case HEADER -> single(request.headers().getAll(name)).map(this::fromUtf8);
            case PATH -> Optional.ofNullable(request.pathParameters().get(name));
            case QUERY ->
                single(Forms.urlEncoded(request.query().getBytes(ISO_8859_1)).all(name))
                        .map(Form.Part::text);
            case FIELD -> field(request.body());
        };
    }

    private <T> Optional<T> single(List<T> values) {
        if (values.size() > 1) throw refusal("is repeated");
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }

    /** @param header has one character for each byte */
    private String fromUtf8(String header) {
        int bits = 0;
        for (int i = 0; i < header.length(); i++) bits |= header.charAt(i);
        if (bits < 0x80) return header;
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(header.getBytes(ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw refusal("is not text in UTF-8");
        }
    }

    private Optional<String> field(byte[] body) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return Optional.empty();
            for (String field = parser.nextName(); field != null; field = parser.nextName()) {
                JsonToken value = parser.nextToken();
                if (!field.equals(name)) parser.skipChildren();
                else if (value == JsonToken.VALUE_NULL) break;
                else if (value == JsonToken.VALUE_STRING || value == JsonToken.VALUE_NUMBER_INT)
                    return Optional.of(parser.getString());
                else throw refusal("must be a string or a whole number");
            }
            return Optional.empty();
        } catch (JacksonException notJson) {
            return Optional.empty(); // the route may take other bodies, and else it names the mistake
        }
    }

    BadRequest refusal(String problem) {
        return new BadRequest("The key in the " + this + " " + problem);
    }

    /** Such as {@code header "X-Session"}. */
    @Override
    public String toString() {
        return part.noun() + " \"" + name + "\"";
    }
}
