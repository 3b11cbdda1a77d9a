package io.mobula.xgboost;

import static io.mobula.xgboost.NativeLibrary.call;
import static io.mobula.xgboost.NativeLibrary.check;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_FLOAT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.mobula.train.MemoryBudget;
import io.mobula.train.collective.Collective;
import io.mobula.train.collective.Op;
import io.mobula.xgboost.BoostingException.Code;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import ml.dmlc.xgboost4j.java.XGBoostJNI;

/**
 * Joins the matrices of all ranks at rank 0, in the order of the ranks. The values travel over the ranks' collective as
 * compressed sparse rows, and stay outside the heap. Confined to the thread of the loop.
 */
final class GatheredRows {
    private static final MethodHandle EXPORT =
            NativeLibrary.function("XGDMatrixGetDataAsCSR", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private static final MethodHandle CREATE =
            NativeLibrary.function("XGDMatrixCreateFromCSR", ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS, ADDRESS);

    private static final String WEIGHT = "weight";
    /** The numbers that a matrix may have for each row. With groups, it has a weight for each group. */
    private static final List<String> ROW_FIELDS =
            List.of("label", WEIGHT, "base_margin", "label_lower_bound", "label_upper_bound");

    private static final String FEATURE_WEIGHTS = "feature_weights";
    private static final int PIECE_FLOATS = 1 << 18;

    private final Collective ranks;
    private final DMatrix own;
    private final Arena arena;
    /** The number of rows of each rank. */
    private final long[] rows;

    private GatheredRows(Collective ranks, DMatrix own, Arena arena) throws XGBoostError {
        this.ranks = ranks;
        this.own = own;
        this.arena = arena;
        this.rows = ofAllRanks(own.rowNum());
    }

    /** Frees this rank's matrix. Returns a new one with the rows of all ranks at rank 0, and nothing at the others. */
    static Optional<DMatrix> gather(Collective ranks, DMatrix own) throws XGBoostError {
        try (Arena arena = Arena.ofConfined()) {
            return new GatheredRows(ranks, own, arena).gather();
        }
    }

    private Optional<DMatrix> gather() throws XGBoostError {
        long[] values = ofAllRanks(own.nonMissingNum());
        MemoryNeed.checkGathering(new MatrixSize(sum(rows), sum(values)), MemoryBudget.ofMachine());
        int[] groupStarts = own.getGroup();
        var groups = new float[Math.max(0, groupStarts.length - 1)];
        for (int i = 0; i < groups.length; i++) groups[i] = Float.intBitsToFloat(groupStarts[i + 1] - groupStarts[i]);
        float[] allGroups = gatherField("group", groups);
        var fields = new float[ROW_FIELDS.size()][];
        for (int i = 0; i < fields.length; i++) {
            String name = ROW_FIELDS.get(i);
            float[] numbers = field(name);
            if (name.equals(WEIGHT) && sum(ofAllRanks(numbers.length)) > 0 && numbers.length == 0) {
                numbers = new float[allGroups.length > 0 ? groups.length : Math.toIntExact(own.rowNum())];
                Arrays.fill(numbers, 1);
            }
            fields[i] = gatherField(name, numbers);
        }
        String[] names = own.getFeatureNames();
        String[] types = own.getFeatureTypes();
        float[] featureWeights = field(FEATURE_WEIGHTS);

        Optional<DMatrix> gathered = gatherValues(values);
        if (gathered.isEmpty()) return gathered;
        DMatrix all = gathered.get();
        try {
            if (allGroups.length > 0)
                all.setGroup(IntStream.range(0, allGroups.length)
                        .map(i -> Float.floatToRawIntBits(allGroups[i]))
                        .toArray());
            for (int i = 0; i < fields.length; i++) setField(all, ROW_FIELDS.get(i), fields[i]);
            setField(all, FEATURE_WEIGHTS, featureWeights);
            if (names.length > 0) all.setFeatureNames(names);
            if (types.length > 0) all.setFeatureTypes(types);
            return gathered;
        } catch (XGBoostError e) {
            all.dispose();
            throw e;
        }
    }

    private Optional<DMatrix> gatherValues(long[] values) throws XGBoostError {
        long columns = NativeBooster.columns(own);
        boolean leads = ranks.rank() == 0;
        long held = leads ? sum(values) : values[ranks.rank()];
        MemorySegment starts = arena.allocate(JAVA_LONG, 1 + (leads ? sum(rows) : rows[ranks.rank()]));
        MemorySegment indexes = arena.allocate(JAVA_FLOAT, 1 + held);
        MemorySegment data = arena.allocate(JAVA_FLOAT, 1 + held);
        if (own.rowNum() > 0)
            check(call(
                    EXPORT, MemorySegment.ofAddress(own.getHandle()), arena.allocateFrom("{}"), starts, indexes, data));
        own.dispose();
        send(
                starts.asSlice(Long.BYTES),
                Arrays.stream(rows).map(count -> 2 * count).toArray());
        send(indexes, values);
        send(data, values);
        if (!leads) return Optional.empty();

        long row = 0;
        long earlierValues = 0;
        for (int rank = 0; rank < rows.length; earlierValues += values[rank++])
            for (long last = row + rows[rank]; row < last; row++)
                starts.setAtIndex(JAVA_LONG, row + 1, earlierValues + starts.getAtIndex(JAVA_LONG, row + 1));
        MemorySegment handle = arena.allocate(ADDRESS);
        check(call(
                CREATE,
                describe(starts, row + 1, "<u8"),
                describe(indexes, held, "<u4"),
                describe(data, held, "<f4"),
                columns,
                arena.allocateFrom("{\"missing\": NaN}"),
                handle));
        return Optional.of(new DMatrix(handle.get(ADDRESS, 0).address()) {});
    }

    /** Describes an array in NumPy's array interface, which XGBoost takes. */
    private MemorySegment describe(MemorySegment array, long length, String type) {
        return arena.allocateFrom("{\"data\": [" + array.address() + ", true], \"shape\": [" + length
                + "], \"typestr\": \"" + type + "\", \"version\": 3}");
    }

    private float[] field(String name) throws XGBoostError {
        var numbers = new float[1][];
        check(XGBoostJNI.XGDMatrixGetFloatInfo(own.getHandle(), name, numbers));
        return numbers[0] == null ? new float[0] : numbers[0];
    }

    private static void setField(DMatrix matrix, String name, float[] numbers) throws XGBoostError {
        if (numbers.length > 0) check(XGBoostJNI.XGDMatrixSetFloatInfo(matrix.getHandle(), name, numbers));
    }

    /** Returns the numbers of all ranks at rank 0. The other ranks get an array of that length, too. */
    private float[] gatherField(String name, float[] numbers) {
        long[] lengths = ofAllRanks(numbers.length);
        for (int rank = 0; rank < rows.length; rank++)
            if (lengths[rank] == 0 && rows[rank] > 0 && sum(lengths) > 0)
                throw new BoostingException(
                        Code.XGBOOST_BAD_DATA,
                        "The rows of rank " + rank + " have no " + name + ", but those of other ranks do."
                                + " Build the matrices of all ranks in the same way.");
        float[] all = Arrays.copyOf(numbers, Math.toIntExact(sum(lengths)));
        send(MemorySegment.ofArray(all), lengths);
        return all;
    }

    /**
     * Appends the beginning of each other rank's array to that of rank 0.
     *
     * @param lengths what each rank has, in units of four bytes
     */
    private void send(MemorySegment array, long[] lengths) {
        long end = lengths[0];
        var piece = new float[0];
        for (int rank = 1; rank < lengths.length; end += lengths[rank++]) {
            for (long done = 0; done < lengths[rank]; done += piece.length) {
                int count = (int) Math.min(PIECE_FLOATS, lengths[rank] - done);
                if (piece.length != count) piece = new float[count];
                MemorySegment bytes = MemorySegment.ofArray(piece);
                if (ranks.rank() == rank) bytes.copyFrom(array.asSlice(done * Float.BYTES, bytes.byteSize()));
                ranks.broadcast(piece, rank);
                if (ranks.rank() == 0) array.asSlice((end + done) * Float.BYTES).copyFrom(bytes);
            }
        }
    }

    private long[] ofAllRanks(long number) {
        var all = new double[ranks.size()];
        all[ranks.rank()] = (double) number;
        ranks.allReduce(all, Op.SUM);
        return Arrays.stream(all).mapToLong(each -> (long) each).toArray();
    }

    private static long sum(long[] numbers) {
        return Arrays.stream(numbers).sum();
    }
}
