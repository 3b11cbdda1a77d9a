/**
 * The starter for Spring Boot. An application calls nothing here: it sets the properties {@code mobula.*}, and injects
 * {@link io.mobula.api.Mobula}.
 */
@NullMarked
package io.mobula.spring;

import org.jspecify.annotations.NullMarked;
