package io.mobula.train.data;

import io.mobula.api.spi.AddedField;
import io.mobula.train.data.DataPosition.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The order of the rows in each epoch: block after block. Stored positions refer to this order, so it never changes.
 *
 * <p>With a seed, the shards are shuffled, and so are the rows within each. Without mixing, a block is one shard. With
 * mixing, each shard is cut into {@link #MAX_MIXED_SHARDS} pieces, and a block has one piece from each of that many
 * consecutive shards. So a block is about as large as a shard, and needs only one shard that the block before it did not.
 *
 * @param sizes the number of rows of each shard
 * @param mixesShards whether a block has pieces of several shards
 */
record RowOrder(
        List<Integer> sizes, OptionalLong seed, @AddedField boolean mixesShards) {
    static final int MAX_MIXED_SHARDS = 8;

    /** A part of a shard: the indexes from {@code from} to before {@code to} in {@link #rowsOf}. */
    record Piece(int epoch, int shard, int from, int to) {}

    /** The rows to read from a block: the places from {@code from} to before {@code to} in {@link #placesOf}. */
    record Block(int number, List<Piece> pieces, int from, int to) {}

    RowOrder(List<Integer> sizes, OptionalLong seed) {
        this(sizes, seed, false);
    }

    RowOrder shuffled(long by) {
        return new RowOrder(
                sizes,
                OptionalLong.of(by),
                sizes.stream().filter(size -> size > 0).count() > 1);
    }

    /** The order for the same seed in which each block is one shard. */
    RowOrder unmixed() {
        return new RowOrder(sizes, seed);
    }

    long rows() {
        return sizes.stream().mapToLong(Integer::longValue).sum();
    }

    /** Differs between data sets whose epochs have different orders. */
    long hash() {
        long hash = seed.isPresent() ? mix(mixesShards ? 2 : 1, seed.getAsLong()) : 0;
        for (int size : sizes) hash = mix(hash, size);
        return hash;
    }

    /** The parts of blocks that hold these rows of the epoch. The ranges must be in ascending order. */
    List<Block> blocks(int epoch, List<Range> ranges) {
        int[] shards = IntStream.of(permutation(sizes.size(), epoch, -1))
                .filter(shard -> sizes.get(shard) > 0)
                .toArray();
        List<Block> blocks = new ArrayList<>();
        int number = 0;
        List<Piece> pieces = pieces(epoch, shards, number);
        long start = 0;
        for (Range range : ranges) {
            for (long row = range.from(); row < range.to(); ) {
                while (start + rowsIn(pieces) <= row) {
                    start += rowsIn(pieces);
                    pieces = pieces(epoch, shards, ++number);
                }
                long end = Math.min(range.to(), start + rowsIn(pieces));
                blocks.add(new Block(number, pieces, (int) (row - start), (int) (end - start)));
                row = end;
            }
        }
        return blocks;
    }

    /** The last blocks take their further pieces from the first shards. */
    private List<Piece> pieces(int epoch, int[] shards, int block) {
        int count = mixesShards ? Math.min(MAX_MIXED_SHARDS, shards.length) : 1;
        List<Piece> pieces = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            int shard = shards[(block + index) % shards.length];
            long size = sizes.get(shard);
            int from = (int) (size * index / count);
            int to = (int) (size * (index + 1) / count);
            if (from < to) pieces.add(new Piece(epoch, shard, from, to));
        }
        return pieces;
    }

    private static int rowsIn(List<Piece> pieces) {
        return pieces.stream().mapToInt(piece -> piece.to - piece.from).sum();
    }

    /** For each row of the block's pieces, one piece after the other, its place in the block. */
    int[] placesOf(Block block) {
        return permutation(rowsIn(block.pieces), block.pieces.getFirst().epoch, -2 - block.number);
    }

    /** The indexes of the rows of the piece's whole shard, in the order of its epoch. */
    int[] rowsOf(Piece piece) {
        return permutation(sizes.get(piece.shard), piece.epoch, piece.shard);
    }

    /** The Fisher-Yates shuffle. Uses {@link Random}, because its numbers are the same in every JDK. */
    private int[] permutation(int count, int epoch, int stream) {
        int[] order = IntStream.range(0, count).toArray();
        if (seed.isEmpty()) return order;
        var random = new Random(mix(mix(seed.getAsLong(), epoch), stream));
        for (int last = count - 1; last > 0; last--) {
            int other = random.nextInt(last + 1);
            int moved = order[other];
            order[other] = order[last];
            order[last] = moved;
        }
        return order;
    }

    /** Spreads neighbouring values over all bits. */
    private static long mix(long hash, long value) {
        long mixed = (Long.rotateLeft(hash, 29) * 31 + value + 1) * 0x9e3779b97f4a7c15L;
        return mixed ^ (mixed >>> 32);
    }
}
