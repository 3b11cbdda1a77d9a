package io.mobula.serve.replica;

import io.mobula.serve.Media;
import io.mobula.serve.WebResponse;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Headers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the results of routes to HTTP answers. */
public final class Results {
    private Results() {}

    public static Answer answer(@Nullable Object result) {
        return switch (result) {
            case Media media -> new Answer(200, media.type(), List.of(), media.bytes());
            case WebResponse response -> answer(response);
            case Answer ready -> ready;
            case null, default -> Answer.json(200, Json.write(result));
        };
    }

    /** The media type stays among the headers if there is no body, because listeners then send no other. */
    private static Answer answer(WebResponse response) {
        byte[] body = response.body().orElse(new byte[0]);
        var headers = new ArrayList<Answer.Header>();
        response.headers().forEach((name, values) -> {
            if (body.length == 0 || !name.equals("content-type"))
                for (String value : values) headers.add(new Answer.Header(name, value));
        });
        String type = Headers.joined(response.headers(), "content-type").orElse(Media.UNKNOWN);
        return new Answer(response.status(), type, headers, body);
    }
}
