/**
 * The saved maps of actors: a {@code Map} over entries that stay on disk.
 *
 * <p>May depend on {@code session} and {@code entries}. Rules: MAP-1 to MAP-3 in {@code docs/protocols.md}.
 */
@NullMarked
package io.mobula.session.state;

import org.jspecify.annotations.NullMarked;
