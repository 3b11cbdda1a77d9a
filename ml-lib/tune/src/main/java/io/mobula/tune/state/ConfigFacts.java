package io.mobula.tune.state;

import io.mobula.api.Mobula;
import io.mobula.run.log.ContentDigests;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.progress.RecordFields;
import io.mobula.tune.setup.Options;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the fingerprints of configurations, with a fact for each parameter. Thread safety: one thread. */
final class ConfigFacts<C> {
    private final Options<C, ?> options;
    private final ContentDigests digests;

    ConfigFacts(Mobula mobula, Options<C, ?> options) {
        this.options = options;
        this.digests = new ContentDigests(mobula, options.access.classes(options.space));
    }

    StoredFingerprint of(C config) {
        StoredFingerprint facts = StoredFingerprint.EMPTY;
        for (var parameter : RecordFields.of(asRestored(config)).entrySet()) {
            String name = "its " + parameter.getKey();
            Object value = parameter.getValue();
            facts = isPlain(value) ? facts.withValue(name, value) : facts.withDigest(name, digests.of(copy(value)));
        }
        return facts;
    }

    /** A configuration of {@code startWith} may have a whole number where a resumed sweep has a double. */
    private C asRestored(C config) {
        try {
            return options.access.fromValues(options.space, options.access.valuesOf(options.space, config));
        } catch (IllegalArgumentException changedByItsConstructor) {
            return config;
        }
    }

    private static boolean isPlain(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case Number _, String _, Boolean _, Enum<?> _, Duration _ -> true;
            case List<?> items -> items.stream().allMatch(ConfigFacts::isPlain);
            default -> false;
        };
    }

    /** The list of an array is a view, whose class must not count. */
    private static @Nullable Object copy(@Nullable Object value) {
        return value instanceof List<?> items
                ? items.stream().map(ConfigFacts::copy).toArray()
                : value;
    }
}
