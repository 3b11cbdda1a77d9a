package io.mobula.examples.xgboost;

import io.mobula.xgboost.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** Reads 1,797 images of handwritten digits. NOTICE.md beside the file names their source and licence. */
final class Digits {
    private static final int PIXELS = 64;

    private Digits() {}

    /** Each line of the file has the pixels, then the digit. */
    static Table read() throws IOException {
        List<String> lines;
        try (var in = new GZIPInputStream(Digits.class.getResourceAsStream("digits.csv.gz"))) {
            lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        var pixels = new float[lines.size() * PIXELS];
        var digits = new float[lines.size()];
        for (int row = 0; row < lines.size(); row++) {
            String[] cells = lines.get(row).split(",", -1);
            for (int i = 0; i < PIXELS; i++) pixels[row * PIXELS + i] = Float.parseFloat(cells[i]);
            digits[row] = Float.parseFloat(cells[PIXELS]);
        }
        return Table.of(pixels, PIXELS, digits);
    }
}
