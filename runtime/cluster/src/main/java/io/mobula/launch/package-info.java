/**
 * Starts programs on this machine, for {@code mobula run} and for the drivers of submitted jobs (ADR 67).
 *
 * <p>All programs share one AOT cache, which fits only a class path that begins with Mobula's jars. {@link
 * io.mobula.launch.Overlap} decides whether a program can run in that order. {@link io.mobula.launch.Launcher} is the
 * first class of the JVM of {@code mobula run}. May depend on {@code code}, {@code reuse} and {@code system}.
 *
 * <p>Concurrency: all runs on the main thread, before the program. Processes share the files of {@link
 * io.mobula.launch.LaunchCache}, which are replaced in one step.
 */
@NullMarked
package io.mobula.launch;

import org.jspecify.annotations.NullMarked;
