/** The values of messages: pickles, which Java passes on unopened, and data, which it reads and writes (ADR 109). */
@NullMarked
package io.mobula.python.values;

import org.jspecify.annotations.NullMarked;
