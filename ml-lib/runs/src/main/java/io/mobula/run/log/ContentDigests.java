package io.mobula.run.log;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Digests values so that another program gets the same texts. A ref counts by its value, and an actor by its name.
 *
 * <p>Thread safety: one thread.
 */
public final class ContentDigests {
    private static final ValueDigest TOO_DEEP = new ValueDigest("too deep", Set.of(), List.of());

    private final Mobula mobula;
    private final RunStorage storage;
    private final ClassLoader classes;
    private final Map<ObjectRef<?>, String> refs = new HashMap<>();

    public ContentDigests(Mobula mobula, ClassLoader classes) {
        this.mobula = mobula;
        this.storage = RunStorage.of(mobula);
        this.classes = classes;
    }

    public String of(@Nullable Object value) {
        return of(value, part -> part).sha256();
    }

    /**
     * The object that counts in place of a part of a value. Stored hashes depend on its form.
     *
     * @param ofRef identifies the value of a ref
     */
    public static Object standIn(Object part, Function<ObjectRef<?>, Object> ofRef, UnaryOperator<Object> ofOther) {
        return switch (part) {
            case ObjectRef<?> ref -> new Object[] {"ref", ofRef.apply(ref)};
            case ActorHandle<?> actor -> new Object[] {"actor", actor.name()};
            default -> ofOther.apply(part);
        };
    }

    /** Waits for the refs in the value. */
    public ValueDigest of(@Nullable Object value, UnaryOperator<Object> standIns) {
        try {
            return storage.digest(value, classes, part -> standIn(part, this::ofRef, standIns));
        } catch (ValueException noTaskCanGetIt) {
            return TOO_DEEP;
        }
    }

    private String ofRef(ObjectRef<?> ref) {
        String known = refs.get(ref);
        if (known != null) return known;
        String digest;
        try {
            digest = storage.isEmbedded() ? of(ref.get()) : onNode(ref).get();
        } catch (TaskFailedException noValue) {
            digest = "failed"; // the trials or ranks get this failure too
        }
        refs.put(ref, digest);
        return digest;
    }

    /** The data may be too large for this process. The task reserves no core, because running trials may hold them all. */
    private ObjectRef<String> onNode(ObjectRef<?> ref) {
        return mobula.task()
                .name("digest data")
                .cpus(0)
                .submit(() -> new ContentDigests(
                                Mobula.current(), Thread.currentThread().getContextClassLoader())
                        .of(ref.get()));
    }
}
