package io.mobula.serve.replica;

import io.mobula.json.JsonBinder;
import io.mobula.json.JsonErrors;
import io.mobula.serve.infer.BadRequest;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Converts the JSON of a request to the input of a route. */
public final class JsonInput {
    private final Class<?> type;
    private final JsonBinder binder;

    public JsonInput(Class<?> type) {
        this.type = type;
        this.binder = Json.RULES.binder(type);
    }

    /**
     * Converts the body of a request.
     *
     * <p>Failure: {@link BadRequest} with the position of malformed JSON, or with the field that has a wrong value.
     */
    public Object read(byte[] body) {
        if (isBlank(body)) throw new BadRequest("The body is empty: send an input as JSON");
        try {
            Object value = binder.read(body);
            if (value == null) throw new BadRequest("The body is null: send an input");
            return value;
        } catch (InvalidDefinitionException unusable) {
            throw new IllegalStateException(
                    "Class " + type.getName() + " cannot be created from JSON: " + JsonErrors.words(unusable),
                    unusable);
        } catch (ValueInstantiationException refused) {
            if (refused.getCause() instanceof NullPointerException e)
                throw missing(e, body).orElseGet(() -> new BadRequest(JsonErrors.ofBody(refused)));
            throw new BadRequest(JsonErrors.ofBody(refused));
        } catch (JacksonException misfit) {
            String problem = JsonErrors.ofBody(misfit);
            throw new BadRequest(
                    JsonErrors.isAbsent(misfit)
                            ? MissingFields.misspelt(JsonErrors.path(misfit), type, body)
                                    .orElse(problem)
                            : problem);
        }
    }

    public Optional<BadRequest> missing(NullPointerException thrown, byte[] body) {
        return MissingFields.explaining(thrown, type, body).map(BadRequest::new);
    }

    private static boolean isBlank(byte[] body) {
        for (byte each : body) if (!Character.isWhitespace(each)) return false;
        return true;
    }
}
