/**
 * The starter for Spring Boot. An application calls nothing here: it sets the properties {@code mobula.*}, and injects
 * {@link io.mobula.api.Mobula}.
 *
 * <p>{@code MOBULA_CA} names a CA certificate outside {@code mobula.dir}.
 * {@code management.health.mobula.enabled=false} turns the health component off.
 */
@NullMarked
package io.mobula.spring;

import org.jspecify.annotations.NullMarked;
