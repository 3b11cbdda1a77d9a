package io.mobula.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDScope;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import io.mobula.djl.DjlException.Code;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The parameters of an initialised block in a fixed order, with access to their native memory. A parameter that several
 * layers share is listed once.
 */
final class Parameters {
    /** @param name the path of the parameter in the block. Unlike DJL's id, it is equal in all processes */
    record Named(String name, Parameter parameter) {
        NDArray array() {
            return parameter.getArray();
        }

        /** Whether the forward pass changes it, as it does the running mean of a batch norm. */
        boolean isStatistic() {
            return parameter.getType() == Parameter.Type.RUNNING_MEAN
                    || parameter.getType() == Parameter.Type.RUNNING_VAR;
        }
    }

    private final List<Named> all;

    Parameters(Block block) {
        all = listOf(block);
        for (Named each : all) {
            requireSupported(each);
            if (!each.array().getDevice().isGpu()) makeContiguous(each.array());
        }
    }

    static List<Named> listOf(Block block) {
        List<Named> found = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (var pair : block.getParameters()) {
            if (ids.add(pair.getValue().getId())) found.add(new Named(pair.getKey(), pair.getValue()));
        }
        return List.copyOf(found);
    }

    private static void requireSupported(Named each) {
        if (!each.parameter().isInitialized())
            throw new DjlException(
                    Code.MODEL_UNSUPPORTED,
                    "Parameter " + each.name() + " has no values. Initialise the block with the shapes of its inputs.");
        NDArray array = each.array();
        if (array.getDataType() != DataType.FLOAT32 || array.isSparse())
            throw new DjlException(
                    Code.MODEL_UNSUPPORTED,
                    "Parameter " + each.name() + " is a " + array.getSparseFormat() + " array of "
                            + array.getDataType() + " on " + array.getDevice()
                            + ". Convert it to a dense array of float32.");
    }

    /** Makes writes to the array's memory take effect. PyTorch then keeps its gradient contiguous, too. */
    private static void makeContiguous(NDArray array) {
        try (var _ = new NDScope()) {
            // Each request for the memory of a transposed array makes another copy.
            long firstAddress = address(array);
            if (address(array) != firstAddress) array.set(array.toFloatArray());
        }
    }

    private static long address(NDArray array) {
        return MemorySegment.ofBuffer(Tensor.memoryOf(array)).address();
    }

    List<Named> all() {
        return all;
    }

    /** The parameters that are not frozen now. Freezes the statistics, which {@code freezeParameters(false)} unfreezes. */
    List<Named> trainable() {
        List<Named> found = new ArrayList<>();
        for (Named each : all) {
            if (!each.parameter().requiresGradient()) continue;
            if (each.isStatistic()) each.parameter().freeze(true);
            else found.add(each);
        }
        return found;
    }

    List<Named> statistics() {
        return all.stream().filter(Named::isStatistic).toList();
    }

    Layout layout() {
        return new Layout(all.stream()
                .map(each -> describe(each.name(), each.array().getShape()))
                .toList());
    }

    static String describe(String name, Shape shape) {
        return "parameter " + name + " " + shape;
    }

    List<Tensor> copy() {
        return all.stream()
                .map(each -> Tensor.copyOf(each.name(), each.array()))
                .toList();
    }

    /** @param saved tensors with this layout */
    void overwrite(List<Tensor> saved) {
        for (int i = 0; i < all.size(); i++)
            HostMemory.overwrite(all.get(i).array(), saved.get(i).values());
    }
}
