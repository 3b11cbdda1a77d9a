package io.mobula.train.feature;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.train.data.Dataset;
import java.util.List;

/**
 * Rows that were encoded once, and are kept in the object store for all epochs, ranks and trials. Get it from
 * {@code DataTable.encode} or {@link #of}, and let the loop capture it. XGBoost's {@code Boosting} takes it as it is;
 * other loops read its {@link #dataset}.
 *
 * <p>Thread safety: immutable.
 *
 * <p>Cost: 4 bytes for each feature and label, until nothing refers to this object. The store spills to disk.
 */
public final class EncodedData {
    /** A block in the object store. It is small itself, and travels with the loop. */
    public interface Part {
        int rows();

        EncodedBlock fetch();
    }

    private record Stored(ObjectRef<EncodedBlock> block, int rows) implements Part {
        @Override
        public EncodedBlock fetch() {
            return block.get();
        }
    }

    private final FeatureEncoder encoder;
    private final List<Part> parts;

    private EncodedData(FeatureEncoder encoder, List<Part> parts) {
        this.encoder = encoder;
        this.parts = List.copyOf(parts);
    }

    /** Encodes maps or records in memory. The column {@code label} must hold numbers or booleans. */
    public static EncodedData of(Mobula mobula, List<?> rows, FeatureEncoder encoder, String label) {
        return ofParts(encoder, List.of(new Stored(mobula.put(EncodedBlock.of(rows, encoder, label)), rows.size())));
    }

    /** Joins blocks that were made with this encoder. */
    public static EncodedData ofParts(FeatureEncoder encoder, List<Part> parts) {
        return new EncodedData(encoder, parts);
    }

    public FeatureEncoder encoder() {
        return encoder;
    }

    public long rows() {
        return parts.stream().mapToLong(Part::rows).sum();
    }

    /** A data set with one shard for each block. A rank fetches only the blocks that it is reading. */
    public Dataset<EncodedRow> dataset() {
        return Dataset.of(parts, Part::rows, part -> part.fetch().toRows());
    }

    /**
     * Copies the share of one of {@code size} ranks into one block. The shares are consecutive rows, and their sizes
     * differ by at most one.
     */
    public EncodedBlock share(int rank, int size) {
        if (rank < 0 || rank >= size)
            throw new IllegalArgumentException("Rank " + rank + " is not one of " + size + " ranks, counted from 0");
        long from = rows() * rank / size;
        long to = rows() * (rank + 1) / size;
        int width = encoder.features().size();
        if ((to - from) * width > Integer.MAX_VALUE - 8)
            throw new IllegalArgumentException((to - from) + " rows with " + width
                    + " features are more than an array holds. Use more ranks, or a sample of the rows");
        var share = new EncodedBlock(new float[(int) (to - from) * width], new float[(int) (to - from)]);
        long start = 0;
        for (Part part : parts) {
            long first = Math.max(from, start);
            long count = Math.min(to, start + part.rows()) - first;
            if (count > 0) {
                EncodedBlock block = part.fetch();
                int source = (int) (first - start);
                int target = (int) (first - from);
                System.arraycopy(
                        block.features(), source * width, share.features(), target * width, (int) count * width);
                System.arraycopy(block.labels(), source, share.labels(), target, (int) count);
            }
            start += part.rows();
        }
        return share;
    }

    @Override
    public String toString() {
        return "EncodedData[" + rows() + " rows, " + encoder.features().size() + " features]";
    }
}
