package io.mobula.train.feature;

/** How a column encodes null and NaN. */
enum MissingRule {
    REFUSE,
    KEEP,
    FILL
}
