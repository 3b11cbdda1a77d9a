/**
 * Lets a module serve a format of models without code of the user. The module lists its {@link
 * io.mobula.serve.spi.ModelFormat} in {@code META-INF/services}.
 */
@NullMarked
package io.mobula.serve.spi;

import org.jspecify.annotations.NullMarked;
