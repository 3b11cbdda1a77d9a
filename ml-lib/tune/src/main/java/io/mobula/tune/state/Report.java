package io.mobula.tune.state;

import java.util.Optional;

/**
 * The result of one iteration of a trial.
 *
 * @param iteration from 1
 * @param score the value of the objective for these metrics; higher is always better
 */
public record Report(int iteration, double score, Object metrics, Optional<Checkpoint> checkpoint) {}
