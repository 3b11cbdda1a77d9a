package io.mobula.run.log;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.RetryAdvice;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueDigest;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves and loads the values of a run with the classes of its program.
 *
 * @param patience how long a load waits for a missing file
 */
public record Values(RunStorage storage, ClassLoader classes, Duration patience) {
    /** The names of more files might not fit into a transaction of the journal. */
    private static final int MOST_FILES = 10_000;

    /** Causes may form a cycle. */
    private static final int MOST_CAUSES = 20;

    private static final Duration NODE_RETURN = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(Values.class);

    /** The contents of a value that {@linkplain Value#isList is a list}. */
    @StoredRecord(32)
    public record Gathered(@Field(1) List<Value> items) {}

    public Values(RunStorage storage, ClassLoader classes) {
        this(storage, classes, Duration.ZERO);
    }

    /** Values whose loads wait for the nodes that have their files, which may be the last to return after a crash. */
    public static Values waitingForNodes(RunStorage storage, ClassLoader classes) {
        return new Values(storage, classes, storage.isEmbedded() ? Duration.ZERO : NODE_RETURN);
    }

    /** @param name describes the value in messages */
    public Value save(@Nullable Object value, String name) {
        if (value == null) return Value.NOTHING;
        SavedValue saved = storage.saveSealed(value, name);
        if (saved.files().size() > MOST_FILES)
            throw new ValueException(
                    ErrorCode.VALUE_TOO_LARGE,
                    String.format(
                            Locale.ROOT,
                            "Could not save %s: its refs need %,d files, and the limit is %,d. Use fewer and larger refs, or the values themselves",
                            name,
                            saved.files().size(),
                            MOST_FILES),
                    null);
        return new Value(saved, false);
    }

    /** See {@link RunStorage#digest}. */
    public ValueDigest digest(@Nullable Object value, UnaryOperator<Object> replace) {
        return storage.digest(value, classes, replace);
    }

    /** Gathers values without loading them. The list does not keep their files. */
    public Value gather(List<Value> items, String name) {
        return new Value(storage.save(RecordCodec.bytes(new Gathered(items)), name), true);
    }

    /** The items of a {@linkplain #gather gathered} list. */
    public List<Value> items(Value list) {
        byte[] bytes = (byte[]) Objects.requireNonNull(load(list.saved()));
        return RecordCodec.read(bytes, Gathered.class).items();
    }

    public @Nullable Object load(Value value) {
        if (value.isList()) return items(value).stream().map(this::load).toList();
        return value.saved().bytes().length == 0 ? null : load(value.saved());
    }

    private @Nullable Object load(SavedValue value) {
        long startNanos = System.nanoTime();
        for (boolean first = true; ; first = false) {
            try {
                return storage.load(value, classes);
            } catch (ObjectLostException missing) {
                if (System.nanoTime() - startNanos >= patience.toNanos()) throw missing;
                if (first)
                    RunWarnings.warn(
                            LOG, "Waiting up to " + patience.toSeconds() + " s for a value: " + missing.detail());
                LockSupport.parkNanos(POLL.toNanos());
                if (Thread.currentThread().isInterrupted()) throw missing;
            }
        }
    }

    /** Describes an exception, and saves it if it can travel. Never throws, because nobody would hear of the failure. */
    public Failure failure(String step, Throwable original) {
        return original instanceof CommandExitException command
                ? failure(step, command.plain(), command.exit())
                : failure(step, original, Optional.empty());
    }

    private Failure failure(String step, Throwable original, Optional<CommandExit> exit) {
        var types = new ArrayList<>(RetryRule.typesOf(original.getClass()));
        try {
            return failure(step, PrintableError.of(original), types, exit);
        } catch (RuntimeException | Error unprintable) {
            String message = types.getFirst() + ", whose description failed with "
                    + unprintable.getClass().getName();
            return new Failure(step, Failure.Reason.THREW, message, new Failure.Thrown(types, "", Value.NOTHING));
        }
    }

    private Failure failure(String step, Throwable printable, List<String> types, Optional<CommandExit> exit) {
        Throwable thrown = SecretMask.ofProcess().apply(printable);
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .forEach(Values::trimStack);
        var stack = new StringWriter();
        thrown.printStackTrace(new PrintWriter(stack));
        Value exception;
        try {
            exception = save(thrown, "the exception of " + step);
        } catch (RuntimeException | Error cannotTravel) {
            exception = Value.NOTHING; // the texts still describe it
        }
        String message = isInternal(printable) ? String.valueOf(thrown.getMessage()) : thrown.toString();
        Failure.Thrown described = new Failure.Thrown(types, stack.toString(), exception).withAdviceOf(printable);
        if (exit.isPresent())
            described = described.with(new CommandExit(
                    SecretMask.ofProcess().apply(exit.get().program()),
                    exit.get().code()));
        return new Failure(step, Failure.Reason.THREW, message, described);
    }

    /** Whether it is an exception of Mobula's own steps that users cannot name, so that its class tells them nothing. */
    private static boolean isInternal(Throwable thrown) {
        return thrown instanceof RetryAdvice
                && !Modifier.isPublic(thrown.getClass().getModifiers());
    }

    /** The exception behind a failure; null if there is none, or if this program cannot load it. */
    public @Nullable Throwable exception(Failure failure) {
        try {
            return (Throwable) load(failure.thrown().exception());
        } catch (RuntimeException | LinkageError | StackOverflowError otherProgram) {
            return null;
        }
    }

    /** Removes the frames of the engine that called the user's code. */
    public static void trimStack(Throwable thrown) {
        StackTraceElement[] frames = Arrays.stream(thrown.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().startsWith("io.mobula.run.")
                        && !frame.getClassName().startsWith("io.mobula.api.spi."))
                .toArray(StackTraceElement[]::new);
        if (frames.length > 0) thrown.setStackTrace(frames);
    }
}
