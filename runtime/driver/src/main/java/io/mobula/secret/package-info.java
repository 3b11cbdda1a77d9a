/** Secrets, encrypted and stored in the journal. */
@NullMarked
package io.mobula.secret;

import org.jspecify.annotations.NullMarked;
