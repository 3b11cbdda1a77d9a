package io.mobula.controlapi.runs;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the failures that Mobula's own steps report, such as an exit code. Their classes and frames tell users nothing. */
final class OwnFailures {
    /** Other classes, such as {@code NoSuchFileException}, say something that their messages do not. */
    private static final Pattern GENERAL_CLASS = Pattern.compile(
            "(?:java\\.io\\.IOException|java\\.lang\\.Illegal(?:State|Argument)Exception|io\\.mobula\\.\\S+): ");

    private static final Pattern FRAME = Pattern.compile("\n\t+at (?:[^(\n]*/)?([^(\n]+)");
    private static final Pattern OWN_CODE =
            Pattern.compile("io\\.mobula\\.(?:api|data|json|notification|python|run|s3|workflow)\\.");
    private static final Pattern JDK_CODE = Pattern.compile("(?:java|javax|jdk|sun)\\.");

    /** The frames below this class are those of the runtime. */
    private static final String STEP_CALLER = "io.mobula.run.host.HostedStep.";

    private OwnFailures() {}

    /** The message without the class. Empty if a user's code has thrown the exception, or it has passed through such code. */
    static Optional<String> plainMessage(Failure failure) {
        String stack = failure.thrown().stack();
        Matcher type = GENERAL_CLASS.matcher(stack);
        if (!type.lookingAt()) return Optional.empty();
        String message = failure.message();
        // The engine itself leaves out a class that is not public.
        if (!message.startsWith(type.group())) return Optional.of(message).filter(_ -> stack.startsWith("io.mobula."));
        // The message of a command may quote the frames of another JVM.
        List<String> frames = FRAME.matcher(stack.substring(Math.min(stack.length(), message.length())))
                .results()
                .map(frame -> frame.group(1))
                .takeWhile(method -> !method.startsWith(STEP_CALLER))
                .filter(method -> !JDK_CODE.matcher(method).lookingAt())
                .toList();
        boolean isOwn = !frames.isEmpty()
                && frames.stream().allMatch(method -> OWN_CODE.matcher(method).lookingAt());
        return isOwn ? Optional.of(message.substring(type.end())) : Optional.empty();
    }

    static Optional<String> plainMessage(RunEvent event) {
        return event instanceof RunEvent.Failed failed ? plainMessage(failed.failure()) : Optional.empty();
    }

    static boolean mentionsGeneralClass(String text) {
        return GENERAL_CLASS.matcher(text).find();
    }

    /** The message as lists show it. */
    static String message(Failure failure) {
        return plainMessage(failure).orElse(failure.message());
    }
}
