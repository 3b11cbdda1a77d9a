/** Reads the values in checkpoints from before the value codec. These files lie in users' folders, and are never rewritten. */
@NullMarked
package io.mobula.migration.checkpoint;

import org.jspecify.annotations.NullMarked;
