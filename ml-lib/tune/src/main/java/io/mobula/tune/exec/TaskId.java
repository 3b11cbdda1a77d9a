package io.mobula.tune.exec;

/**
 * Identifies one task of a trial.
 *
 * @param run the number of the task among those of the trial, from 1
 */
public record TaskId(int trial, int run) {}
