/**
 * A cluster on machines that are reached over SSH: {@code mobula cluster up --hosts}, its upgrade and its end (ADR 129).
 *
 * <p>Depends on {@code cli.cluster} and {@code ssh}. Each step runs on all hosts at once, with a thread for each.
 *
 * <ol>
 *   <li>A step looks at the host and does only what is missing, so a failed command can simply be repeated.
 *   <li>A host is in the {@link io.mobula.discovery.Inventory} before its node starts, so {@code down} finds every node.
 *   <li>Names and settings reach a shell only as quoted arguments.
 * </ol>
 */
@NullMarked
package io.mobula.cli.hosts;

import org.jspecify.annotations.NullMarked;
