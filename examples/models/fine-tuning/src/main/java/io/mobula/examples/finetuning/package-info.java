/** Fine-tunes a ResNet-18, which was trained on photographs, to read handwritten digits. */
@NullMarked
package io.mobula.examples.finetuning;

import org.jspecify.annotations.NullMarked;
