package io.mobula.train.feature;

/** The features and the label of one row. Two rows are equal only if they share their array. */
@SuppressWarnings("ArrayRecordComponent") // a list would box each number
public record EncodedRow(float[] features, float label) {}
