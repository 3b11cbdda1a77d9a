/**
 * The decisions of one life of a shard of actors by key: which call runs, which is interrupted or repeated, and when the
 * shard may leave.
 *
 * <p>Depends on nothing else in the core. Not thread-safe; the shell is {@code io.mobula.session.keys}. Rules: KEY-4, KEY-6,
 * KEY-12 and KEY-13 in {@code docs/protocols.md}.
 */
@NullMarked
package io.mobula.core.keys;

import org.jspecify.annotations.NullMarked;
