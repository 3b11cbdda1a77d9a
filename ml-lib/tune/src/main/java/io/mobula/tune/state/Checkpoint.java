package io.mobula.tune.state;

/** @param iteration the iteration after which the trial has saved this state, from 1 */
public record Checkpoint(int iteration, Object value) {}
