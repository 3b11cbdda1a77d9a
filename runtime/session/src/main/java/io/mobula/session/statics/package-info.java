/**
 * Sends the values of a program's static fields with the bodies that can use them.
 *
 * <p>Class files only say which fields to look at. The real values decide what is sent, and what is refused, unless a
 * value cannot be encoded. Each value has a version, which grows when the program changes it. A process sets a field
 * only when a body brings another value, so the changes of its own bodies, such as a filled cache, last until then.
 * Bodies with different values for a field take turns.
 *
 * <p>A reset to the same value leaves no trace. If the program has code that resets a field, its value is therefore set
 * again for each round of tasks.
 *
 * <p>Lasting work gets no values. It is refused if one differs from what its initialiser computes when it runs again.
 */
@NullMarked
package io.mobula.session.statics;

import org.jspecify.annotations.NullMarked;
