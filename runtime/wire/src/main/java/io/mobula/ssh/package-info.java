/**
 * Runs commands on other machines and reaches their ports, through the user's own {@code ssh} (ADR 129).
 *
 * <p>Depends only on the API and {@code system}. Any thread and any number of processes may use one connection.
 */
@NullMarked
package io.mobula.ssh;

import org.jspecify.annotations.NullMarked;
