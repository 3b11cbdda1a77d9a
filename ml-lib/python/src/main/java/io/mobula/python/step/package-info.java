/** Runs functions and notebooks as steps of workflows, each in its own copy of the project's folder. */
@NullMarked
package io.mobula.python.step;

import org.jspecify.annotations.NullMarked;
