@NullMarked
package io.mobula.train.feature;

import org.jspecify.annotations.NullMarked;
