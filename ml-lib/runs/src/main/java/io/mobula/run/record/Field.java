package io.mobula.run.record;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The number under which a component of a record, or a variant of a sealed interface, is stored.
 *
 * <p>A component may be a {@code boolean}, {@code int}, {@code long}, {@code double}, {@code String}, {@code byte[]},
 * {@code ZoneId}, {@code Instant}, {@code Duration}, an enum, another such record, or a sealed interface of them. It may
 * also be an {@code Optional}, a list, a set or a map of these. Collections keep their order.
 *
 * <p>A {@code long[]} or a {@code double[]} is packed, so many numbers take less space in it than in a list.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Field {
    int value();

    /** A {@link StandIn} that is stored in place of the value, or of each item of a collection. */
    Class<?> as() default void.class;
}
