package io.mobula.serve.replica;

import io.mobula.api.Emitter;
import io.mobula.serve.Media;
import io.mobula.serve.WebResponse;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.StreamHead;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes the elements of one streaming answer for the listener, and checks that they fit each other. */
final class StreamElements {
    private static final String JSON = "JSON";
    private static final String BYTES = "byte[]";

    private final Emitter<Object> out;

    /** The type that all elements must have; null before the first one. */
    private @Nullable String type;

    /** A complete answer. It is sent when the route has returned, because the listener then closes the stream. */
    private @Nullable Answer whole;

    StreamElements(Emitter<Object> out) {
        this.out = out;
    }

    void emit(@Nullable Object element) {
        encoded(element).ifPresent(out::emit);
    }

    private synchronized Optional<Object> encoded(@Nullable Object element) {
        if (whole != null)
            throw new IllegalStateException(
                    "The stream goes on after a WebResponse that is a whole answer. Leave out its body, and choose a status that may have one");
        if (element instanceof WebResponse response) return head(response);
        if (BYTES.equals(type)) {
            if (element instanceof byte[] bytes) return Optional.of(bytes);
            if (element instanceof Media media) return Optional.of(media.bytes());
            throw new IllegalStateException(
                    "The stream's WebResponse has a Content-Type, so its elements must be bytes");
        }
        String own = element instanceof Media media ? media.type() : JSON;
        if (type == null) type = own;
        if (!type.equals(own))
            throw new IllegalStateException("The stream began with " + type + " and goes on with " + own
                    + ". All its elements must have one type");
        return Optional.of(element instanceof Media ? Results.answer(element) : Json.write(element));
    }

    private Optional<Object> head(WebResponse response) {
        if (type != null) throw new IllegalStateException("A WebResponse must be the first element of its stream");
        Answer answer = Results.answer(response);
        if (response.body().isPresent() || !Answer.allowsBody(response.status())) {
            whole = answer;
            return Optional.empty();
        }
        type = response.headers().containsKey("content-type") ? BYTES : JSON;
        return Optional.of(new StreamHead(answer, false));
    }

    /** Returns the last element, if one is left. A plain answer with status 200 would be read as a part of a media stream. */
    Optional<Answer> end() {
        Answer last;
        synchronized (this) {
            last = whole;
        }
        if (last == null || last.status() != 200) return Optional.ofNullable(last);
        out.emit(new StreamHead(last, true));
        return Optional.empty();
    }
}
