/** Lets the libraries' classes serve one job after another, in an executor that is kept (ADR 136). */
@NullMarked
package io.mobula.run.reuse;

import org.jspecify.annotations.NullMarked;
