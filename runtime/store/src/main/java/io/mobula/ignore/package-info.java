/**
 * Decides which files travel, by Git's lists, {@code .mobulaignore} and a table of well-known names (ADR 81).
 *
 * <p>JGit matches the patterns and parses Git's settings. Its classes for repositories are not used: they run the {@code
 * git} program, write to the user's settings and start the log.
 *
 * <p>All classes are immutable or keep only checked caches, so any thread may use them.
 */
@NullMarked
package io.mobula.ignore;

import org.jspecify.annotations.NullMarked;
