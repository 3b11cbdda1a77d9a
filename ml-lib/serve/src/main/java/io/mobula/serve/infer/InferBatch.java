package io.mobula.serve.infer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Joins requests along the first axis of their inputs, and splits the response. Internal. */
public final class InferBatch {
    /** Joining copies the inputs, and large requests gain nothing from it. */
    private static final long MAX_JOINED_BYTES = 64 << 20;

    /** All that must be equal in requests that are joined. */
    private record Form(Map<String, Object> parameters, List<InputForm> inputs) {}

    private record InputForm(TensorSpec row, Map<String, Object> parameters) {}

    private static final class Group {
        final List<Integer> members = new ArrayList<>();
        long bytes;
    }

    private InferBatch() {}

    /** Sorts the requests into groups that can be joined, and returns their positions. */
    public static List<List<Integer>> groups(List<InferRequest> requests) {
        var groups = new ArrayList<List<Integer>>();
        var open = new HashMap<Form, Group>();
        for (int i = 0; i < requests.size(); i++) {
            InferRequest request = requests.get(i);
            long bytes = request.inputs().stream().mapToLong(Tensor::sizeBytes).sum();
            Optional<Form> form = form(request);
            Group group = form.map(open::get).orElse(null);
            if (group == null || group.bytes + bytes > MAX_JOINED_BYTES) {
                group = new Group();
                groups.add(group.members);
                if (form.isPresent()) open.put(form.get(), group);
            }
            group.members.add(i);
            group.bytes += bytes;
        }
        return groups;
    }

    /** Empty unless all inputs have the same number of rows, and data. */
    private static Optional<Form> form(InferRequest request) {
        if (request.inputs().isEmpty()) return Optional.empty();
        var inputs = new ArrayList<InputForm>();
        for (Tensor input : request.inputs()) {
            if (input.shape().length == 0 || input.elements() == 0 || input.shape()[0] != rows(request))
                return Optional.empty();
            inputs.add(new InputForm(
                    TensorSpec.of(input.name(), input.datatype(), withRows(input, 1)), input.parameters()));
        }
        inputs.sort(Comparator.comparing(input -> input.row().name()));
        return Optional.of(new Form(request.parameters(), inputs));
    }

    private static long rows(InferRequest request) {
        return request.inputs().getFirst().shape()[0];
    }

    private static long[] withRows(Tensor tensor, long rows) {
        long[] shape = tensor.shape();
        shape[0] = rows;
        return shape;
    }

    /** One request with the rows of all requests of a group, in their order. Several requests lose their ids. */
    public static InferRequest join(List<InferRequest> group) {
        InferRequest first = group.getFirst();
        if (group.size() == 1) return first;
        long rows = group.stream().mapToLong(InferBatch::rows).sum();
        var parts = new HashMap<String, List<Tensor>>();
        for (InferRequest request : group)
            for (Tensor input : request.inputs())
                parts.computeIfAbsent(input.name(), _ -> new ArrayList<>()).add(input);
        var inputs = new ArrayList<Tensor>();
        for (Tensor input : first.inputs()) {
            List<Tensor> all = parts.getOrDefault(input.name(), List.of());
            var bytes =
                    ByteBuffer.allocate(all.stream().mapToInt(Tensor::sizeBytes).sum());
            for (Tensor part : all) bytes.put(part.buffer());
            inputs.add(Tensor.of(input.name(), input.datatype(), withRows(input, rows), bytes.array())
                    .with(input.parameters()));
        }
        return new InferRequest("", first.parameters(), inputs);
    }

    /**
     * The response for each request of a group. Throws {@link IllegalStateException} if an output has not one row for each
     * row of the inputs. That also holds for a single request, so that the mistake does not first show under load.
     */
    public static List<InferResponse> split(List<InferRequest> group, InferResponse response) {
        if (form(group.getFirst()).isEmpty()) return List.of(response);
        long rows = group.stream().mapToLong(InferBatch::rows).sum();
        for (Tensor output : response.outputs())
            if (output.shape().length == 0 || output.shape()[0] != rows)
                throw new IllegalStateException("Output \"" + output.name() + "\" has the shape "
                        + Arrays.toString(output.shape()) + " for inputs with " + rows + " rows. A batched model must"
                        + " return one row for each row of its inputs");
        if (group.size() == 1) return List.of(response);
        List<ByteBuffer> unread =
                response.outputs().stream().map(Tensor::buffer).toList();
        var responses = new ArrayList<InferResponse>();
        for (InferRequest request : group) {
            var outputs = new ArrayList<Tensor>();
            for (Tensor output : response.outputs())
                outputs.add(nextRows(output, unread.get(outputs.size()), rows(request)));
            responses.add(new InferResponse(response.parameters(), outputs));
        }
        return responses;
    }

    private static Tensor nextRows(Tensor output, ByteBuffer unread, long rows) {
        long[] shape = withRows(output, rows);
        long elements = Tensor.elements(output.name(), shape);
        int length = 0;
        if (output.datatype() != Datatype.BYTES)
            length = Math.toIntExact(elements * output.datatype().elementBytes());
        else for (long i = 0; i < elements; i++) length += Integer.BYTES + unread.getInt(unread.position() + length);
        byte[] bytes = new byte[length];
        unread.get(bytes);
        return Tensor.of(output.name(), output.datatype(), shape, bytes).with(output.parameters());
    }
}
