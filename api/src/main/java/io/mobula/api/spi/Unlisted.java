package io.mobula.api.spi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks actor calls that Mobula makes for itself. Lists, counts and timelines leave them out, but keep their failures.
 *
 * <p>On an actor's class, it marks all calls. On a method, it marks references to that method, and the lambdas within it.
 * Calls that run users' code, such as requests to a replica, have no mark.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Unlisted {}
