/**
 * The name and the protocol version of this build.
 *
 * <p>Depends only on the JDK.
 */
@NullMarked
package io.mobula.release;

import org.jspecify.annotations.NullMarked;
