/** The service through which workflow files and {@code mobula assets scan} use tables. Not for programs. */
@NullMarked
package io.mobula.data.provider;

import org.jspecify.annotations.NullMarked;
