/** Named tokens, and the rules by which nodes admit their holders (ADR 89). */
@NullMarked
package io.mobula.access;

import org.jspecify.annotations.NullMarked;
