/**
 * Stores and compares the snapshots of folders. Internal.
 *
 * <p>A snapshot is an index, which names pages, which name files. Each of these lies in the store under the hash of its
 * contents, and never changes.
 *
 * <p>Invariant: if the store has an index, it has all its pages and files. Writers put the index last.
 *
 * <p>May depend on: the public types of {@code workflow}, {@code run}.
 */
@NullMarked
package io.mobula.workflow.folder;

import org.jspecify.annotations.NullMarked;
