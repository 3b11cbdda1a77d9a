package io.mobula.djl;

/**
 * The mean of a loss or a metric over the examples of all ranks. It is equal on all ranks.
 *
 * @param value the mean; NaN if there were no examples
 * @param examples the number of examples
 */
public record Mean(double value, long examples) {}
