/** The program that runs while the AOT caches are recorded. */
@NullMarked
package io.mobula.examples.startup;

import org.jspecify.annotations.NullMarked;
