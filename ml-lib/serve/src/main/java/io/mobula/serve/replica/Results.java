package io.mobula.serve.replica;

import io.mobula.serve.Media;
import io.mobula.serve.http.Answer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the results of routes to HTTP answers. */
public final class Results {
    private Results() {}

    public static Answer answer(@Nullable Object result) {
        return switch (result) {
            case Media media -> new Answer(200, media.type(), List.of(), media.bytes());
            case Answer ready -> ready;
            case null, default -> Answer.json(200, Json.write(result));
        };
    }
}
