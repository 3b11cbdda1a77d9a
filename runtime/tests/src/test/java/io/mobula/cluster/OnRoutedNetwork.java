package io.mobula.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test class that needs a {@link RoutedNetwork}. Its name must end with {@code NetworkIT}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
        named = "tests.network",
        matches = "true",
        disabledReason = "runs only with ./mobula verify --network")
@interface OnRoutedNetwork {}
