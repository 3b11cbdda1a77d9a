package io.mobula.train.feature;

import io.mobula.train.feature.EncoderException.Code;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Encoded rows in two arrays, which are cheap to store and to send. Do not change the arrays.
 *
 * @param features row after row
 * @param labels one for each row
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EncodedBlock(float[] features, float[] labels) {
    /** Encodes maps or records. The column {@code label} must hold numbers or booleans, and no missing value. */
    public static EncodedBlock of(List<?> rows, FeatureEncoder encoder, String label) {
        if (encoder.columns().contains(label))
            throw new IllegalArgumentException("The label " + Values.quote(label) + " is also a feature: leave it out");
        var labels = new float[rows.size()];
        int index = 0;
        for (Object row : rows) labels[index++] = label(label, row);
        return new EncodedBlock(encoder.encodeAll(rows), labels);
    }

    private static float label(String column, Object row) {
        Object value = Columns.read(row, column);
        if (value instanceof CharSequence || value instanceof Enum)
            throw new EncoderException(
                    Code.ENCODER_BAD_VALUE,
                    Values.describe(column, value)
                            + ", but a label is a number or a boolean. Number the classes from 0");
        double label = Values.number(column, value);
        if (Double.isNaN(label))
            throw new EncoderException(
                    Code.ENCODER_VALUE_MISSING,
                    "The label " + Values.quote(column) + " has a missing value. Filter out the rows without a label");
        if (Float.isInfinite((float) label))
            throw new EncoderException(
                    Code.ENCODER_BAD_VALUE,
                    Values.describe(column, label) + ", which is too large for a float. Scale it");
        return (float) label;
    }

    public int rows() {
        return labels.length;
    }

    List<EncodedRow> toRows() {
        int width = rows() == 0 ? 0 : features.length / rows();
        return IntStream.range(0, rows())
                .mapToObj(row ->
                        new EncodedRow(Arrays.copyOfRange(features, row * width, (row + 1) * width), labels[row]))
                .toList();
    }
}
