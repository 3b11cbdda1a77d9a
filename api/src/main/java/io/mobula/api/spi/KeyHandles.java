package io.mobula.api.spi;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorStream;
import io.mobula.api.ActorsByKey;
import io.mobula.api.Fn;
import io.mobula.api.KeyHandle;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Restorable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The handles of actors by key. They are plain values, so they travel and are saved like any record. Saved factories and
 * states contain them.
 */
public final class KeyHandles {
    public static final int MAX_KEY_BYTES = 1_024;

    private KeyHandles() {}

    /** Implements {@link Mobula#byKey}. */
    public static <A> ActorsByKey<A> of(Mobula session, Class<A> type, String name) {
        if (name.isBlank()) throw new IllegalArgumentException("The name of actors by key is blank");
        return new All<>(new KeyService.Group(session, type, checked("The name of actors by key", name)));
    }

    /** The text, if it is short enough for a name and UTF-8 can hold it. */
    public static String checked(String what, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_KEY_BYTES)
            throw new IllegalArgumentException(
                    "%s has %,d bytes, and at most %,d are allowed. Use an id or a hash of it"
                            .formatted(what, bytes.length, MAX_KEY_BYTES));
        if (new String(bytes, StandardCharsets.UTF_8).equals(text)) return text;
        throw new IllegalArgumentException(what
                + " has half of a surrogate pair, so it is not valid Unicode. Do not cut texts within a character");
    }

    private static KeyService service() {
        return Providers.get().keys();
    }

    /** A factory with the function of {@link KeyOptions#migrateState}. Definitions store it. */
    public record Migrating(Fn<String, ?> factory, Fn<Object, ?> migration) {}

    public record All<A>(KeyService.Group group) implements ActorsByKey<A> {
        @Override
        public <R extends Restorable<?>> ActorsByKey<A> define(KeyOptions options, Fn<String, R> factory) {
            service().define(group, options, factory);
            return this;
        }

        @Override
        public KeyHandle<A> of(String key) {
            if (key.isEmpty()) throw new IllegalArgumentException("A key of " + this + " is empty");
            return new One<>(new KeyService.Target(group, checked("The key", key), Long.MAX_VALUE));
        }

        @Override
        public Stream<String> keys(String prefix) {
            return service().keys(group, checked("The prefix", prefix));
        }

        @Override
        public void remove() {
            service().remove(group);
        }

        @Override
        public String name() {
            return group.name();
        }

        @Override
        public String toString() {
            return "the actors by key '" + PrintableText.of(name()) + "'";
        }
    }

    public record One<A>(KeyService.Target target) implements KeyHandle<A> {
        @Override
        public <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call) {
            return service().call(target, call);
        }

        @Override
        public ObjectRef<Void> run(ActorAction<? super A> action) {
            return service().call(target, action);
        }

        @Override
        public void send(ActorAction<? super A> action) {
            service().send(target, action);
        }

        @Override
        public <T> ObjectStream<T> stream(ActorStream<? super A, T> call) {
            return service().stream(target, call);
        }

        @Override
        public ObjectRef<Void> delete() {
            return service().delete(target);
        }

        @Override
        public KeyHandle<A> withTimeout(Duration limit) {
            if (!limit.isPositive()) throw new IllegalArgumentException("a timeout must be positive: " + limit);
            long nanos = Math.min(TimeUnit.NANOSECONDS.convert(limit), Long.MAX_VALUE / 4);
            return new One<>(new KeyService.Target(target.group(), key(), nanos));
        }

        @Override
        public String key() {
            return target.key();
        }

        @Override
        public String toString() {
            return "KeyHandle(" + PrintableText.of(target.group().name()) + ", " + PrintableText.of(key()) + ")";
        }
    }
}
