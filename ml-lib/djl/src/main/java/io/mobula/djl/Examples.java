package io.mobula.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import io.mobula.train.feature.EncodedRow;
import java.nio.FloatBuffer;
import java.util.List;

/** One rank's batch as arrays: the inputs of the model, and the labels for the loss function. */
public final class Examples {
    private final NDList inputs;
    private final NDList labels;
    private final long count;

    private Examples(NDList inputs, NDList labels, long count) {
        this.inputs = inputs;
        this.labels = labels;
        this.count = count;
    }

    /** A batch for a model with one input. The first axis counts the examples. */
    public static Examples of(NDArray inputs, NDArray labels) {
        return of(new NDList(inputs), new NDList(labels));
    }

    /** A batch for a model with several inputs. The first axis of the first input counts the examples. */
    public static Examples of(NDList inputs, NDList labels) {
        if (inputs.isEmpty() || inputs.head().isScalar())
            throw new IllegalArgumentException(
                    "A batch needs an input whose first axis counts the examples. For an empty batch, use Examples.none()");
        return new Examples(inputs, labels, inputs.head().size(0));
    }

    /**
     * A batch of a table's encoded rows, with inputs of shape {@code [rows, features]} and labels of shape
     * {@code [rows]}. Pass {@code Examples::ofRows} as the {@link Encoder}. A missing value is refused.
     */
    public static Examples ofRows(NDManager manager, List<EncodedRow> rows) {
        if (rows.isEmpty()) return none();
        int width = rows.getFirst().features().length;
        var inputs = FloatBuffer.allocate(Math.multiplyExact(rows.size(), width));
        var labels = FloatBuffer.allocate(rows.size());
        for (EncodedRow row : rows) {
            inputs.put(checked(row.features(), width));
            labels.put(row.label());
        }
        return of(manager.create(inputs.array(), new Shape(rows.size(), width)), manager.create(labels.array()));
    }

    private static float[] checked(float[] features, int width) {
        if (features.length != width)
            throw new IllegalArgumentException("A batch has rows with " + width + " and with " + features.length
                    + " features. Encode all rows with one encoder");
        for (int i = 0; i < width; i++)
            if (Float.isNaN(features[i]))
                throw new IllegalArgumentException("Feature " + i + " of a row is NaN, which a network cannot take."
                        + " Fit the encoder with missingAsMean() for numbers, and with Features.oneHot for categories");
        return features;
    }

    /** An empty batch. Its rank takes part in the step, but does not influence it. */
    public static Examples none() {
        return new Examples(new NDList(), new NDList(), 0);
    }

    /**
     * Sets the weight of this batch in the mean over all ranks; by default it is the number of examples. If the loss is
     * a mean over something else, such as the tokens that are not padding, pass their number.
     */
    public Examples countedAs(long count) {
        if (count < 0) throw new IllegalArgumentException("The count of a batch is negative: " + count);
        return new Examples(inputs, labels, count);
    }

    NDList inputs() {
        return inputs;
    }

    NDList labels() {
        return labels;
    }

    long count() {
        return count;
    }
}
