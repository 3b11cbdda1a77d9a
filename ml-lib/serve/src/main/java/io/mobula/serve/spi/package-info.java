/**
 * Lets a module serve a format of models, or classes of another language. The module lists its {@link
 * io.mobula.serve.spi.ModelFormat} or {@link io.mobula.serve.spi.EntryReader} in {@code META-INF/services}.
 */
@NullMarked
package io.mobula.serve.spi;

import org.jspecify.annotations.NullMarked;
