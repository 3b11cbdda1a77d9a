package io.mobula.workflow.internal;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ValueException;
import io.mobula.run.exec.JsonCheck;
import io.mobula.run.exec.JsonInput;
import io.mobula.run.exec.JsonShape;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.workflow.Signal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Waits for a signal, and refuses payloads that are not of its type. */
public record SignalWait<P>(Signal<P> signal, Optional<Duration> atMost) {
    private static final int MAX_KNOWN_NAMES = 1_000;

    /** For each type of payload, the checks by the names of their signals. */
    private static final ClassValue<Map<String, String>> CHECKS = new ClassValue<>() {
        @Override
        protected Map<String, String> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** The stored {@link JsonCheck} for the payloads of a signal. */
    public static String check(Signal<?> signal) {
        Map<String, String> known = CHECKS.get(signal.type());
        if (known.size() >= MAX_KNOWN_NAMES) known.clear();
        return known.computeIfAbsent(signal.name(), name -> JsonCheck.toText(JsonShape.ofSignal(name, signal.type())));
    }

    /**
     * The payload, or {@link Value#NOTHING} if the time is up. The type is recorded first, so that senders can check.
     *
     * @param keepsDecimals see {@code KeepsDecimals}
     */
    public Value await(Scope scope, String path, boolean keepsDecimals) {
        String entry = StepPaths.signalType(path);
        String check = check(signal);
        if (!LocalSteps.recall(scope, entry).equals(Optional.of(check))) LocalSteps.remember(scope, entry, check);
        return LocalSteps.signal(scope, path, signal.name(), atMost, sent -> accept(scope, sent, keepsDecimals));
    }

    private Value accept(Scope scope, RunCommand.Send sent, boolean keepsDecimals) {
        Object payload;
        try {
            payload = scope.values().load(sent.payload());
        } catch (CodeException | ValueException otherClass) {
            throw refusal(otherClass.detail());
        }
        if (sent.isJson()) {
            JsonInput type = JsonInput.of(signal.type());
            payload = (keepsDecimals ? type.keepingDecimals() : type)
                    .read((String) Objects.requireNonNull(payload), this::refusal);
        }
        if (!signal.type().isInstance(payload))
            throw refusal("it is "
                    + (payload == null ? "null" : "a " + payload.getClass().getName()));
        return sent.isJson() ? scope.save(payload, "signal " + signal.name()) : sent.payload();
    }

    private IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(
                "the payload is not of type " + signal.type().getSimpleName() + ": " + why);
    }
}
