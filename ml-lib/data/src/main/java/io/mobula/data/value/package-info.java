/**
 * Turns Arrow's columns into Java's values and back. {@code Conversion} has the one rule for all directions: a value
 * either arrives unchanged, or a {@code Mismatch} is thrown.
 *
 * <p>Internal. A column in Java is an array: of primitives if it has no nulls and its type allows, otherwise of objects.
 */
@NullMarked
package io.mobula.data.value;

import org.jspecify.annotations.NullMarked;
