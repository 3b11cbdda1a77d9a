@NullMarked
package io.mobula.examples.startup;

import org.jspecify.annotations.NullMarked;
