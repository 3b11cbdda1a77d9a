/**
 * The messages between a node and its drivers, executors and commands: their types, their bytes, and the connection that
 * carries them. It knows neither side.
 */
@NullMarked
package io.mobula.attach.message;

import org.jspecify.annotations.NullMarked;
