package io.mobula.wire.value;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ValueException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an object inside a value cannot be sent to another process. Path, reason and remedy are separate, so that
 * a caller that knows the source location can compose the message.
 *
 * <p>Each enclosing object adds its step to the path as the exception passes, so paths cost nothing on success.
 */
public final class Unshippable extends RuntimeException {
    private static final int SHOWN_STEPS = 24;
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final String reason;
    private final String remedy;
    private ArrayList<Step> innermostFirst = new ArrayList<>();
    private int index = -1;
    private transient @Nullable InLambda lambda;

    private record Step(String owner, String text) implements Serializable {}

    /**
     * The location of the refused object within a lambda.
     *
     * @param index position of the captured value that contains it
     * @param path the path from that value to the refused object
     */
    public record InLambda(Serializable lambda, int index, String path) {}

    public Unshippable(ErrorCode code, String reason, String remedy) {
        super(reason);
        this.code = code;
        this.reason = reason;
        this.remedy = remedy;
    }

    static Unshippable of(String reason, String remedy) {
        return new Unshippable(ErrorCode.VALUE_UNSHIPPABLE, reason, remedy);
    }

    Unshippable field(Class<?> owner, String name) {
        return step(owner.getSimpleName(), "." + name);
    }

    Unshippable element(int at) {
        return step("", "[" + at + "]");
    }

    Unshippable step(String text) {
        return step("", text);
    }

    /** Adds a lambda to the path. Remembers the innermost one, because its author can change what it captures. */
    Unshippable inLambda(Object within, int captured) {
        if (lambda == null && within instanceof Serializable body) lambda = new InLambda(body, captured, path());
        return step(".captured[" + captured + "]");
    }

    private Unshippable step(String owner, String text) {
        innermostFirst.add(new Step(owner, text));
        return this;
    }

    Unshippable captured(int at) {
        index = at;
        return this;
    }

    public ErrorCode code() {
        return code;
    }

    /** Position of the captured value that contains the refused object; see {@link ValueCodec#layOutAll}. */
    public OptionalInt index() {
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(index);
    }

    /** The innermost lambda that contains the refused object, not counting the body itself. */
    public Optional<InLambda> lambda() {
        return Optional.ofNullable(lambda);
    }

    /**
     * The path to the refused object, such as {@code Config.extras[1]} or {@code ["key"]}; empty if the value itself
     * was refused.
     */
    public String path() {
        var path = new StringBuilder();
        int last = innermostFirst.size() - 1;
        for (int i = last; i >= Math.max(0, last - SHOWN_STEPS); i--) {
            if (i == last) path.append(innermostFirst.get(i).owner());
            path.append(innermostFirst.get(i).text());
        }
        return last > SHOWN_STEPS ? path + "…" : path.toString();
    }

    /** The reason without a full stop, for example {@code java.lang.Thread cannot travel}. */
    public String reason() {
        return reason;
    }

    /** Advice for the user, as a sentence without a full stop. */
    public String remedy() {
        return remedy;
    }

    @Override
    public String getMessage() {
        String where = (index < 0 ? "" : "captured #" + (index + 1) + " ") + path();
        return (where.isBlank() ? "" : where.strip() + ": ") + reason + ". " + remedy;
    }

    /** Converts this to the exception that users see for a value that is not a body's capture. */
    MobulaException asValueException() {
        String where = path().isEmpty() ? "" : "at " + path() + " ";
        String message = "The value cannot be encoded: " + where + reason + ". " + remedy;
        boolean aboutLambda = code.type() == CaptureException.class;
        return aboutLambda ? new CaptureException(code, message, this) : new ValueException(code, message, this);
    }

    /** A stream without the path gives an empty one. */
    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (innermostFirst == null) innermostFirst = new ArrayList<>();
    }

    /** Records no stack trace, because the path locates the problem. */
    @Override
    public Throwable fillInStackTrace() {
        return this;
    }
}
