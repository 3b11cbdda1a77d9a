/** Runs all kinds of work on one cluster while its processes are killed. Start reading at {@code MixedWorkloadProcessIT}. */
@org.jspecify.annotations.NullMarked
package io.mobula.mixed;
