/** The engine behind the test kits for JUnit and for pytest: their clock, replaced steps and crashes. Internal. */
@NullMarked
package io.mobula.workflow.testing;

import org.jspecify.annotations.NullMarked;
