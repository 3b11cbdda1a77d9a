/**
 * Converts the core's control records to and from Protobuf, for the log, its snapshots and messages.
 *
 * <p>May depend on {@code core.*} and Protobuf. Stateless. Types and values that this version does not know cause an error.
 */
@NullMarked
package io.mobula.control.codec;

import org.jspecify.annotations.NullMarked;
