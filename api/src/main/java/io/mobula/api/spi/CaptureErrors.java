package io.mobula.api.spi;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import java.util.List;

/**
 * Creates the exceptions for bodies that cannot be sent because of a value that they capture. The message names the
 * body, the path to the value, the reason and a remedy.
 */
public final class CaptureErrors {
    private static final String ROOT = "io/mobula/";
    private static final List<String> LIBRARIES =
            List.of(ROOT + "tune/", ROOT + "train/", ROOT + "serve/", ROOT + "python/", ROOT + "run/");

    private CaptureErrors() {}

    /**
     * The exception for a value that cannot be sent.
     *
     * @param index the position of the captured value
     * @param path the way from the captured value to the one that causes the problem, {@code Config.extras[1]}; empty
     *     if it is the captured value itself
     * @param reason for example {@code java.lang.Thread cannot travel}
     */
    public static CaptureException unshippable(Body body, int index, String path, String reason) {
        return unshippable(ErrorCode.CAPTURE_UNSHIPPABLE, body, index, path, new Problem(reason, ""));
    }

    /**
     * The reason why a value cannot be sent, and what to do instead.
     *
     * @param remedy for example {@code Open it inside the body}; without a full stop; may be empty
     */
    public record Problem(String reason, String remedy) {}

    /** Like {@link #unshippable(Body, int, String, String)}; the message also says how to fix the problem. */
    public static CaptureException unshippable(ErrorCode code, Body body, int index, String path, Problem problem) {
        String ofThis = remedy(body, index);
        String remedy = !ofThis.isEmpty() || problem.remedy.isEmpty() ? ofThis : ". " + problem.remedy;
        return new CaptureException(code, place(body, index, path) + ": " + problem.reason + remedy, null);
    }

    /** Adds the outer body to the message of an exception about a body that it captures. */
    public static CaptureException within(Body body, int index, CaptureException inner) {
        var whole = new CaptureException(
                inner.code(),
                place(body, index, "") + separator(inner) + inner.detail(),
                inner.context(),
                inner.getCause());
        whole.setStackTrace(inner.getStackTrace());
        return whole;
    }

    /** An arrow before a message that starts with a path, a colon before one that is only a reason. */
    private static String separator(CaptureException inner) {
        return inner.detail().contains(" → ") ? " → " : ": ";
    }

    private static String place(Body body, int index, String path) {
        String inner = path.isEmpty() ? "" : " → " + path;
        if (isOfALibrary(body.code())) return "A value given to " + library(body) + inner;
        if (body.isValue()) return title(body) + inner;
        List<String> names = body.facts().captureNames();
        String name = index < names.size() ? names.get(index) : "#" + (index + 1);
        return title(body) + " → captured " + name + inner;
    }

    /** Whether the body is a lambda inside a library such as tune, which the user did not write and cannot change. */
    static boolean isOfALibrary(BodyCode code) {
        return LIBRARIES.stream().anyMatch(code.owner()::startsWith);
    }

    private static String library(Body body) {
        String owner = body.code().owner();
        return owner.substring(ROOT.length(), owner.indexOf('/', ROOT.length()));
    }

    static String title(Body body) {
        if (!body.isValue()) return body.facts().title();
        return switch (body.self()) {
            case Enum<?> constant -> "Constant " + constant.getDeclaringClass().getSimpleName() + "." + constant.name();
            case Record record -> "Record " + record.getClass().getSimpleName();
            case Object lambda -> "Lambda in " + KotlinLambdas.place(lambda.getClass());
        };
    }

    private static String remedy(Body body, int index) {
        List<String> reads = body.facts().thisReads();
        if (index != 0 || body.isValue() || !body.facts().capturesThis() || reads.isEmpty()) return "";
        return ". All of `this` is captured because the body uses " + String.join(", ", reads)
                + ": copy what it needs to a local variable first";
    }
}
