package io.mobula.train.feature;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EncodedDataTest {
    record Row(double a, double b, double label) {}

    private record Held(EncodedBlock block) implements EncodedData.Part {
        @Override
        public int rows() {
            return block.rows();
        }

        @Override
        public EncodedBlock fetch() {
            return block;
        }
    }

    private static final FeatureEncoder ENCODER = FeatureEncoder.fit(List.of(), Features.numbers("a", "b"));

    /** Row n has the features 2n and 2n + 1, and the label n. */
    private static EncodedBlock block(int from, int to) {
        return EncodedBlock.of(
                IntStream.range(from, to)
                        .mapToObj(n -> new Row(2 * n, 2 * n + 1, n))
                        .toList(),
                ENCODER,
                "label");
    }

    private static float[] upTo(int count) {
        var numbers = new float[count];
        for (int i = 0; i < count; i++) numbers[i] = i;
        return numbers;
    }

    @Test
    void theSharesOfAllRanksAreEvenAndHoldEachRowOnceInOrder() {
        var random = new Random(1);
        for (int round = 0; round < 200; round++) {
            var parts = new ArrayList<EncodedData.Part>();
            int rows = 0;
            for (int count : random.ints(1 + random.nextInt(5), 0, 7).toArray()) {
                parts.add(new Held(block(rows, rows + count)));
                rows += count;
            }
            EncodedData data = EncodedData.ofParts(ENCODER, parts);
            int size = 1 + random.nextInt(8);
            List<EncodedBlock> shares = IntStream.range(0, size)
                    .mapToObj(rank -> data.share(rank, size))
                    .toList();
            for (EncodedBlock share : shares)
                assertTrue(Math.abs(share.rows() - rows / (double) size) < 1, "round " + round);
            EncodedBlock all = EncodedBlock.join(shares);
            assertArrayEquals(upTo(rows), all.labels(), "round " + round);
            assertArrayEquals(upTo(2 * rows), all.features(), "round " + round);
        }
    }

    @Test
    void aRankOutsideTheGroupHasNoShare() {
        EncodedData data = EncodedData.ofParts(ENCODER, List.of(new Held(block(0, 4))));
        for (int rank : new int[] {-1, 2}) assertThrows(IllegalArgumentException.class, () -> data.share(rank, 2));
    }

    @Test
    void aRowOfABlockHasItsOwnFeaturesAndLabel() {
        EncodedRow row = block(0, 3).toRows().get(2);
        assertArrayEquals(new float[] {4, 5}, row.features());
        assertEquals(2, row.label());
    }

    @Test
    void aLabelIsABooleanOrANumberThatFitsAFloat() {
        Function<Object, EncodedBlock> labelled =
                label -> EncodedBlock.of(List.of(Map.of("a", 1, "b", 2, "y", label)), ENCODER, "y");
        assertArrayEquals(new float[] {1}, labelled.apply(true).labels());
        assertArrayEquals(new float[] {0}, labelled.apply(false).labels());
        for (Object label : List.of(1e300, DayOfWeek.MONDAY))
            assertEquals(
                    EncoderException.Code.ENCODER_BAD_VALUE,
                    assertThrows(EncoderException.class, () -> labelled.apply(label))
                            .code());
    }
}
