/** A chat service whose conversations are actors by key. They survive the death of a node and an update of the model. */
@NullMarked
package io.mobula.examples.chat;

import org.jspecify.annotations.NullMarked;
