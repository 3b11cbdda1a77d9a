package io.mobula.serve.spi;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.Tensor;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Converts tensors to the values and the rows that JSON would give. */
public final class TensorValues {
    private TensorValues() {}

    /** The elements in their order, as numbers, booleans or strings. */
    public static List<?> of(Tensor tensor) {
        return switch (tensor.datatype()) {
            case BYTES -> tensor.strings();
            case FP64 -> Arrays.stream(tensor.doubles()).boxed().toList();
            case FP32, FP16, BF16 -> {
                float[] values = tensor.floats();
                yield IntStream.range(0, values.length).mapToObj(i -> values[i]).toList();
            }
            case BOOL -> {
                boolean[] values = tensor.booleans();
                yield IntStream.range(0, values.length).mapToObj(i -> values[i]).toList();
            }
            case UINT64 ->
                Arrays.stream(tensor.longs())
                        .mapToObj(Long::toUnsignedString)
                        .map(BigInteger::new)
                        .toList();
            case INT8, INT16, INT32, INT64, UINT8, UINT16, UINT32 ->
                Arrays.stream(tensor.longs()).boxed().toList();
        };
    }

    /**
     * The rows of a request. It has an input of the shape {@code [rows]} or {@code [rows, 1]} for each column, or a single
     * one of the shape {@code [rows, columns]} with the columns in this order. Throws {@link BadRequest} for other forms.
     */
    public static List<Map<String, Object>> rows(InferRequest request, List<String> columns) {
        List<Tensor> inputs = request.inputs();
        boolean isMatrix =
                inputs.size() == 1 && !columns.contains(inputs.getFirst().name());
        var rows = new ArrayList<Map<String, Object>>();
        if (isMatrix) addColumns(rows, inputs.getFirst(), columns);
        else for (String column : columns) addColumns(rows, request.input(column), List.of(column));
        return rows;
    }

    private static void addColumns(List<Map<String, Object>> rows, Tensor input, List<String> columns) {
        long[] shape = input.shape();
        long width = shape.length == 2 ? shape[1] : shape.length == 1 ? 1 : -1;
        if (width != columns.size() || shape[0] == 0 || (!rows.isEmpty() && shape[0] != rows.size()))
            throw new BadRequest("Input \"%s\" has shape %s, but needs [%s, %d] for the columns %s"
                    .formatted(
                            input.name(),
                            Arrays.toString(shape),
                            rows.isEmpty() ? "rows" : rows.size(),
                            columns.size(),
                            columns));
        while (rows.size() < shape[0]) rows.add(new HashMap<>());
        Iterator<?> values = of(input).iterator();
        for (Map<String, Object> row : rows) for (String column : columns) row.put(column, values.next());
    }
}
