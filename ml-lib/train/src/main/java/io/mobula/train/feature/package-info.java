/**
 * Turns rows with named columns into the numbers that a model takes, in the same way in training and in serving.
 *
 * <p>{@link io.mobula.train.feature.Features} say how columns are encoded. Fitting them to rows gives a
 * {@link io.mobula.train.feature.FeatureEncoder}, which holds the categories and scales, and is saved beside the model.
 *
 * {@snippet :
 * FeatureEncoder encoder = FeatureEncoder.fit(flights,
 *     Features.numbers("distance", "hour").standardized().missingAsMean(),
 *     Features.oneHot("origin").unknownAsMissing());
 * encoder.save(modelFolder);
 * float[] features = FeatureEncoder.load(modelFolder).encode(Map.of("distance", 733, "hour", 17, "origin", "SFO"));
 * }
 *
 * <p>Rules: 1. A row without one of the columns is always refused. 2. A missing value and an unknown category are
 * refused, unless an option says what they become. 3. No value is converted between text and number.
 *
 * <p>May depend on: {@code io.mobula.api}, {@code json}, {@code train.data}. Concurrency: encoders are immutable.
 */
@NullMarked
package io.mobula.train.feature;

import org.jspecify.annotations.NullMarked;
