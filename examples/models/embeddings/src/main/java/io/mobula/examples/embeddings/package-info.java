/** An example that serves text embeddings of a pretrained model, and a search over documents. */
@NullMarked
package io.mobula.examples.embeddings;

import org.jspecify.annotations.NullMarked;
