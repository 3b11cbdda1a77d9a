/** Measures how good the searches and schedulers of {@code tune} are, on test functions and on tables of real results. It starts no cluster. */
@NullMarked
package io.mobula.bench.search;

import org.jspecify.annotations.NullMarked;
