package io.mobula.examples.finetuning;

import ai.djl.modality.cv.util.NDImageUtils;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import io.mobula.djl.Examples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * A handwritten digit. {@code NOTICE.md}, beside the data, names the source.
 *
 * @param pixels 8 rows of 8 pixels, with a brightness from 0 to 1
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Digit(float[] pixels, int label) {
    private static final int SIDE = 8;
    /** The network halves an image several times, so it needs a larger one. */
    private static final int ENLARGED_SIDE = 32;

    static final int CLASSES = 10;
    static final Shape INPUT = new Shape(1, 3, ENLARGED_SIDE, ENLARGED_SIDE);

    static List<Digit> readAll() throws IOException {
        try (var in = new GZIPInputStream(Digit.class.getResourceAsStream("digits.csv.gz"))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(Digit::parse)
                    .toList();
        }
    }

    private static Digit parse(String line) {
        String[] fields = line.split(",", -1);
        float[] pixels = new float[SIDE * SIDE];
        for (int i = 0; i < pixels.length; i++) pixels[i] = Integer.parseInt(fields[i]) / 16f;
        return new Digit(pixels, Integer.parseInt(fields[pixels.length]));
    }

    /** Makes the digits resemble the photographs of the pretraining: three channels, with about mean 0 and variance 1. */
    static Examples encode(NDManager manager, List<Digit> digits) {
        NDArray grey = manager.create(digits.stream().map(Digit::pixels).toArray(float[][]::new));
        NDArray enlarged = NDImageUtils.resize(grey.reshape(-1, SIDE, SIDE, 1), ENLARGED_SIDE, ENLARGED_SIDE);
        NDArray images = enlarged.transpose(0, 3, 1, 2).repeat(1, 3).sub(0.45f).div(0.225f);
        return Examples.of(
                images, manager.create(digits.stream().mapToLong(Digit::label).toArray()));
    }
}
