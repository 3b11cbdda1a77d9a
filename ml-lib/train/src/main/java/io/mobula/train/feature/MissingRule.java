package io.mobula.train.feature;

/** The rule by which a column encodes null and NaN. */
enum MissingRule {
    REFUSE,
    KEEP,
    FILL
}
