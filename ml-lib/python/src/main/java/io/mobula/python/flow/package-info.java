/**
 * Durable workflows that are Python functions. The function runs in a worker of the decider, and asks for each step;
 * the engine of {@link io.mobula.workflow.Workflow#durable} records and checks the steps (ADR 86).
 */
@NullMarked
package io.mobula.python.flow;

import org.jspecify.annotations.NullMarked;
