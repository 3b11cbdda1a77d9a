/**
 * The state of the control log: living processes, running jobs, and the order and settlement of deaths. Also the decisions of the log's leader.
 *
 * <p>May depend on {@code core.id}, {@code core.message}, {@code core.directory} and {@code core.durable}. {@link io.mobula.core.control.ControlState} is immutable. {@link io.mobula.core.control.Settlement} and
 * {@link io.mobula.core.control.LeaderDecisions} are confined to their caller, which passes the time.
 *
 * <p>Invariants, checked by {@link io.mobula.core.control.ControlState#validate}:
 *
 * <ol>
 * <li>CTL-1 deaths are numbered from 1 without a gap;
 * <li>CTL-2 a living node has the last incarnation of its name;
 * <li>CTL-3 no living process is listed as dead, and no process dies twice;
 * <li>CTL-4 settled deaths are in the log;
 * <li>CTL-5 the view lists exactly the living nodes;
 * <li>CTL-17 only settled deaths are forgotten.
 * </ol>
 */
@NullMarked
package io.mobula.core.control;

import org.jspecify.annotations.NullMarked;
