/**
 * The benchmarks of {@code mobula bench}, for Mobula and its peers. A {@link io.mobula.bench.Section} is a table, and a {@link io.mobula.bench.Part} fills some of its rows for one system.
 *
 * <p>May depend on: api, ml-lib, runtime. Nothing depends on it. The whole programs and those of the peers are in {@code benchmarks/programs}. They are compiled for each run, so the build needs no library of a peer.
 *
 * <p>Concurrency: {@link io.mobula.bench.Bench} starts one process after another and reads what they print; a measured process has one measuring thread.
 *
 * <p>Invariants: every system is measured by the same timing, units and data, except for smaller runs on the peers of durable steps; a process that was started ends with this one.
 */
@NullMarked
package io.mobula.bench;

import org.jspecify.annotations.NullMarked;
