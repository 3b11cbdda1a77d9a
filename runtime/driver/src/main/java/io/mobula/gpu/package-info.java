/** Finds the GPUs of a machine with {@code nvidia-smi}, and watches their use. */
@NullMarked
package io.mobula.gpu;

import org.jspecify.annotations.NullMarked;
