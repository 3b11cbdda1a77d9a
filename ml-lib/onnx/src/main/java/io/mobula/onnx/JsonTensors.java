package io.mobula.onnx;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.Tensor;
import io.mobula.serve.infer.TensorSpec;
import io.mobula.serve.spi.TensorValues;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between tensors and the nested lists of JSON. A value that its datatype cannot hold is refused. */
final class JsonTensors {
    private JsonTensors() {}

    /**
     * Throws {@link BadRequest} if the value does not fit the input.
     *
     * @param skipped 1 if the value is one row, which lacks the first dimension; else 0
     */
    static Tensor read(TensorSpec input, int skipped, @Nullable Object value) {
        long[] shape = input.shape().stream().mapToLong(Long::longValue).toArray();
        if (skipped == 1) shape[0] = 1;
        var elements = new ArrayList<Object>();
        flatten(input, value, shape, skipped, elements);
        if (input.datatype() == Datatype.BYTES) {
            for (Object element : elements) if (!(element instanceof String)) throw wrong(input, element);
            return Tensor.strings(
                    input.name(),
                    shape,
                    elements.stream().map(String.class::cast).toList());
        }
        ByteBuffer bytes = ByteBuffer.allocate(
                        elements.size() * input.datatype().elementBytes())
                .order(ByteOrder.LITTLE_ENDIAN);
        for (Object element : elements) put(bytes, input, element);
        return Tensor.of(input.name(), input.datatype(), shape, bytes.array());
    }

    /** The first list of each depth fixes a dimension that may have any size. */
    private static void flatten(TensorSpec input, @Nullable Object value, long[] shape, int depth, List<Object> into) {
        if (value == null) throw wrong(input, null);
        boolean isRestSingle = Arrays.stream(shape, depth, shape.length).allMatch(size -> size == 1);
        if (!(value instanceof List<?> list) || depth == shape.length) {
            if (!isRestSingle) throw wrongShape(input, "a single value", depth);
            into.add(value);
            return;
        }
        if (shape[depth] == TensorSpec.ANY) shape[depth] = list.size();
        if (list.size() != shape[depth] || list.isEmpty()) throw wrongShape(input, "a list of " + list.size(), depth);
        for (Object part : list) flatten(input, part, shape, depth + 1, into);
    }

    private static void put(ByteBuffer into, TensorSpec input, Object value) {
        Datatype type = input.datatype();
        if (type == Datatype.BOOL && value instanceof Boolean truth) {
            into.put((byte) (truth ? 1 : 0));
            return;
        }
        if (!(value instanceof Number number)) throw wrong(input, value);
        try {
            switch (type) {
                case FP64 -> into.putDouble(finite(number.doubleValue()));
                case FP32 -> into.putFloat((float) finite(number.floatValue()));
                case FP16 -> {
                    short half = Float.floatToFloat16(number.floatValue());
                    var _ = finite(Float.float16ToFloat(half));
                    into.putShort(half);
                }
                case INT64 -> into.putLong(exact(number).longValueExact());
                case INT32 -> into.putInt(exact(number).intValueExact());
                case INT16 -> into.putShort(exact(number).shortValueExact());
                case INT8 -> into.put(exact(number).byteValueExact());
                case UINT8 -> into.put((byte) Objects.checkIndex(exact(number).intValueExact(), 256));
                default -> throw wrong(input, value);
            }
        } catch (ArithmeticException | NumberFormatException | IndexOutOfBoundsException _) {
            throw wrong(input, value);
        }
    }

    private static BigDecimal exact(Number number) {
        return new BigDecimal(number.toString());
    }

    private static double finite(double value) {
        if (!Double.isFinite(value)) throw new ArithmeticException();
        return value;
    }

    private static BadRequest wrong(TensorSpec input, @Nullable Object value) {
        String text = value instanceof String
                ? "a text"
                : value instanceof List ? "a list" : value instanceof Map ? "an object" : String.valueOf(value);
        return new BadRequest(
                "Input \"" + input.name() + "\" has " + text + " in place of a value of type " + input.datatype());
    }

    private static BadRequest wrongShape(TensorSpec input, String found, int depth) {
        return new BadRequest(
                "Input \"%s\" has %s in dimension %d of the shape %s, where -1 is any size above 0 that all lists share"
                        .formatted(input.name(), found, depth, input.shape()));
    }

    /** The elements as nested lists; a single value for a tensor without dimensions. */
    static Object write(Tensor tensor) {
        return nest(TensorValues.of(tensor).iterator(), tensor.shape(), 0);
    }

    private static Object nest(Iterator<?> values, long[] shape, int depth) {
        if (depth == shape.length) return values.next();
        var parts = new ArrayList<Object>();
        for (long i = 0; i < shape[depth]; i++) parts.add(nest(values, shape, depth + 1));
        return parts;
    }
}
