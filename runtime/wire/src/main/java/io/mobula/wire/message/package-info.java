/**
 * Sends records as messages, without a schema beside them. {@link io.mobula.wire.message.RecordFormat} has the rules.
 *
 * <p>May depend on the core's ids and on Protobuf's streams.
 */
@NullMarked
package io.mobula.wire.message;

import org.jspecify.annotations.NullMarked;
