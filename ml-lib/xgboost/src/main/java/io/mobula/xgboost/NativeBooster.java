package io.mobula.xgboost;

import static io.mobula.xgboost.NativeLibrary.call;
import static io.mobula.xgboost.NativeLibrary.check;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import ml.dmlc.xgboost4j.java.XGBoostJNI;

/**
 * A booster in native memory. XGBoost4J's {@code Booster} can neither show its configuration nor drop its last rounds,
 * and only its own training loop can create one.
 *
 * <p>Thread safety: one thread at a time.
 */
final class NativeBooster implements AutoCloseable {
    private static final MethodHandle CONFIGURATION =
            NativeLibrary.function("XGBoosterSaveJsonConfig", ADDRESS, ADDRESS, ADDRESS);
    private static final MethodHandle SLICE =
            NativeLibrary.function("XGBoosterSlice", ADDRESS, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle COLUMNS = NativeLibrary.function("XGDMatrixNumCol", ADDRESS, ADDRESS);
    private static final String NAMES = "feature_name";
    private static final String TYPES = "feature_type";
    private static final int OUTPUT_MARGIN = 1;

    private final long handle;

    private NativeBooster(long handle) {
        this.handle = handle;
    }

    /** A booster without trees, which takes its number of features from these matrices. */
    static NativeBooster create(DMatrix... matrices) throws XGBoostError {
        long[] handle = new long[1];
        check(XGBoostJNI.XGBoosterCreate(handles(matrices), handle));
        return new NativeBooster(handle[0]);
    }

    private static long[] handles(DMatrix... matrices) {
        return Arrays.stream(matrices).mapToLong(DMatrix::getHandle).toArray();
    }

    static long columns(DMatrix matrix) throws XGBoostError {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment columns = arena.allocate(JAVA_LONG);
            check(call(COLUMNS, MemorySegment.ofAddress(matrix.getHandle()), columns));
            return columns.get(JAVA_LONG, 0);
        }
    }

    void load(byte[] model) throws XGBoostError {
        check(XGBoostJNI.XGBoosterLoadModelFromBuffer(handle, model));
    }

    void set(Map<String, List<String>> parameters) throws XGBoostError {
        for (var parameter : parameters.entrySet())
            for (String value : parameter.getValue())
                check(XGBoostJNI.XGBoosterSetParam(handle, parameter.getKey(), value));
    }

    /** Takes the names and types of the features, if the matrix has them. */
    void describeFeatures(DMatrix matrix) throws XGBoostError {
        check(XGBoostJNI.XGBoosterSetStrFeatureInfo(handle, NAMES, matrix.getFeatureNames()));
        check(XGBoostJNI.XGBoosterSetStrFeatureInfo(handle, TYPES, matrix.getFeatureTypes()));
    }

    /** Empty if the features have no names. */
    List<String> featureNames(int features) throws XGBoostError {
        return featureInfo(NAMES, features);
    }

    /** Empty if the features have no types. */
    List<String> featureTypes(int features) throws XGBoostError {
        return featureInfo(TYPES, features);
    }

    private List<String> featureInfo(String field, int features) throws XGBoostError {
        var values = new String[features];
        check(XGBoostJNI.XGBoosterGetStrFeatureInfo(handle, field, values));
        return Arrays.stream(values).filter(Objects::nonNull).toList();
    }

    /** Applies the parameters, and returns all that are in use. */
    @SuppressWarnings("restricted")
    Configuration configuration() throws XGBoostError {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment length = arena.allocate(JAVA_LONG);
            MemorySegment text = arena.allocate(ADDRESS);
            check(call(CONFIGURATION, MemorySegment.ofAddress(handle), length, text));
            return Configuration.parse(text.get(ADDRESS, 0)
                    .reinterpret(length.get(JAVA_LONG, 0) + 1)
                    .getString(0));
        }
    }

    /** A new booster with the first rounds of this one. */
    NativeBooster first(int rounds) throws XGBoostError {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment sliced = arena.allocate(ADDRESS);
            check(call(SLICE, MemorySegment.ofAddress(handle), 0, rounds, 1, sliced));
            return new NativeBooster(sliced.get(ADDRESS, 0).address());
        }
    }

    int rounds() throws XGBoostError {
        int[] rounds = new int[1];
        check(XGBoostJNI.XGBoosterGetNumBoostedRound(handle, rounds));
        return rounds[0];
    }

    /** Trains the round with this number, counted from 1. */
    void boost(int number, DMatrix training) throws XGBoostError {
        check(XGBoostJNI.XGBoosterUpdateOneIter(handle, number - 1, training.getHandle()));
    }

    /** @param number the number of rounds of this booster */
    Round evaluate(int number, DMatrix training, DMatrix validation) throws XGBoostError {
        var line = new String[1];
        String[] names = {Round.TRAINING, Round.VALIDATION};
        check(XGBoostJNI.XGBoosterEvalOneIter(handle, number - 1, handles(training, validation), names, line));
        return Round.parse(number, line[0]);
    }

    /** Returns the predictions for each row. The matrix must have rows. */
    float[][] predict(DMatrix matrix) throws XGBoostError {
        return predict(matrix, 0);
    }

    /** Like {@link #predict(DMatrix)}, before the objective transforms them. */
    float[][] margins(DMatrix matrix) throws XGBoostError {
        return predict(matrix, OUTPUT_MARGIN);
    }

    private float[][] predict(DMatrix matrix, int options) throws XGBoostError {
        var all = new float[1][];
        check(XGBoostJNI.XGBoosterPredict(handle, matrix.getHandle(), options, 0, all));
        return cutIntoRows(all[0], Math.toIntExact(matrix.rowNum()));
    }

    /**
     * Predicts dense rows without a matrix. Several threads may call this method at once. Only trees support it.
     *
     * @param rounds the number of rounds to use; XGBoost takes 0 for all
     */
    float[][] predictInPlace(float[] values, int rows, int features, int rounds) throws XGBoostError {
        var all = new float[1][];
        check(XGBoostJNI.XGBoosterPredictFromDense(handle, values, rows, features, Float.NaN, 0, rounds, 0, null, all));
        return cutIntoRows(all[0], rows);
    }

    private static float[][] cutIntoRows(float[] all, int count) {
        var rows = new float[count][];
        int width = all.length / count;
        Arrays.setAll(rows, row -> Arrays.copyOfRange(all, row * width, (row + 1) * width));
        return rows;
    }

    Optional<String> attribute(String name) throws XGBoostError {
        var value = new String[1];
        check(XGBoostJNI.XGBoosterGetAttr(handle, name, value));
        return Optional.ofNullable(value[0]);
    }

    void setAttribute(String name, String value) throws XGBoostError {
        check(XGBoostJNI.XGBoosterSetAttr(handle, name, value));
    }

    byte[] toBytes() throws XGBoostError {
        byte[][] bytes = new byte[1][];
        check(XGBoostJNI.XGBoosterSaveModelToBuffer(handle, "ubj", bytes));
        return bytes[0];
    }

    @Override
    public void close() {
        XGBoostJNI.XGBoosterFree(handle);
    }
}
