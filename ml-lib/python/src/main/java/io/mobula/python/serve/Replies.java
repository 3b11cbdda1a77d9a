package io.mobula.python.serve;

import io.mobula.python.values.Fields;
import io.mobula.python.values.Received;
import io.mobula.serve.Media;
import io.mobula.serve.WebResponse;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.NoTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the replies of Python's {@code Replica}. */
final class Replies {
    /** Stands for the result of a request whose body Python could not parse. */
    record MalformedJson(String reason) {}

    private Replies() {}

    /** Failure: {@link BadRequest} if the user's code has refused the input, {@link NoTurn} if it has not begun. */
    static Fields accepted(Received reply) {
        var fields = new Fields(reply);
        Optional<String> refusal = fields.findText("refusal");
        if (refusal.isPresent()) throw new BadRequest(refusal.get());
        if (fields.flag("noTurn")) throw new NoTurn();
        return fields;
    }

    static List<Object> results(Received reply) {
        var results = new ArrayList<Object>();
        for (Object result : accepted(reply).find("results", List.class).orElseThrow())
            results.add(result(new Fields((Map<?, ?>) result)));
        return results;
    }

    /** Returns a {@link Json.Written}, a {@link Media}, a {@link WebResponse} or a {@link MalformedJson}. */
    static Object result(Fields result) {
        Optional<byte[]> json = result.find("json", byte[].class);
        if (json.isPresent()) return new Json.Written(json.get());
        Optional<String> malformed = result.findText("malformedJson");
        if (malformed.isPresent()) return new MalformedJson(malformed.get());
        Optional<byte[]> body = result.find("body", byte[].class);
        Optional<String> mediaType = result.findText("mediaType");
        if (mediaType.isPresent()) return new Media(mediaType.get(), body.orElseThrow());
        WebResponse response = WebResponse.of((int) result.number("status"));
        for (Object header : result.find("headers", List.class).orElseThrow()) {
            var nameAndValue = (List<?>) header;
            response = response.header((String) nameAndValue.getFirst(), (String) nameAndValue.getLast());
        }
        return body.isPresent() ? response.bytes(body.get()) : response;
    }
}
