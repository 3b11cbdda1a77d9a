/** Downloads pretrained models for the examples. */
@NullMarked
package io.mobula.examples.hub;

import org.jspecify.annotations.NullMarked;
