package io.mobula.djl;

import ai.djl.Device;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.training.optimizer.Optimizer;
import io.mobula.djl.DjlException.Code;
import io.mobula.djl.Parameters.Named;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads and writes the state of an optimizer, for which DJL has no methods.
 *
 * <p>The base class counts updates. Subclasses keep their arrays in <em>tables</em>: fields of the type that
 * {@code Optimizer.withDefaultState} takes, with the id of the parameter as the key.
 */
final class OptimizerFields {
    private static final String TABLE_TYPE =
            "java.util.Map<java.lang.String, java.util.Map<ai.djl.Device, ai.djl.ndarray.NDArray>>";

    private final Optimizer optimizer;
    private final Field updates;
    private final Map<String, Integer> updatesById;
    private final Map<String, Map<String, Map<Device, NDArray>>> tables = new TreeMap<>();

    OptimizerFields(Optimizer optimizer) {
        this.optimizer = optimizer;
        updates = fieldOfBaseClass("numUpdate");
        updatesById = read(fieldOfBaseClass("updateCounts"));
        for (Class<?> type = optimizer.getClass(); type != Optimizer.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) continue;
                String fieldType = field.getGenericType().getTypeName();
                if (fieldType.equals(TABLE_TYPE)) tables.put(field.getName(), read(field));
                else if (fieldType.contains(NDArray.class.getName()) || fieldType.contains("ai.djl.ndarray.NDList"))
                    throw unsupported("its field " + field.getName() + " cannot be saved in a checkpoint. Keep arrays"
                            + " in a map for Optimizer.withDefaultState.");
            }
        }
        if (!updatesById.isEmpty())
            throw unsupported("it has already trained another model. Create a new optimizer for each model.");
    }

    String type() {
        return optimizer.getClass().getName();
    }

    void update(Named parameter, NDArray gradient) {
        optimizer.update(parameter.parameter().getId(), parameter.array(), gradient);
    }

    int tableCount() {
        return tables.size();
    }

    /** The arrays of all tables. DJL attaches them to no manager, so nothing else closes them. */
    List<NDArray> arrays() {
        List<NDArray> all = new ArrayList<>();
        tables.values().forEach(table -> table.values().forEach(byDevice -> all.addAll(byDevice.values())));
        return all;
    }

    OptimizerState copy(List<Named> parameters) {
        Map<String, Integer> counts = new TreeMap<>();
        for (Named each : parameters) {
            Integer count = updatesById.get(each.parameter().getId());
            if (count != null) counts.put(each.name(), count);
        }
        Map<String, List<Tensor>> saved = new TreeMap<>();
        tables.forEach((name, table) -> saved.put(name, copy(table, parameters)));
        int highest = read(updates);
        return new OptimizerState(type(), highest, counts, saved);
    }

    private static List<Tensor> copy(Map<String, Map<Device, NDArray>> table, List<Named> parameters) {
        List<Tensor> tensors = new ArrayList<>();
        for (Named each : parameters) {
            for (NDArray array :
                    table.getOrDefault(each.parameter().getId(), Map.of()).values())
                tensors.add(Tensor.copyOf(each.name(), array));
        }
        return tensors;
    }

    /** @param saved the state of an optimizer of this type for these parameters */
    void restore(OptimizerState saved, List<Named> parameters, NDManager manager) {
        if (!saved.tables().keySet().equals(tables.keySet()))
            throw new DjlException(
                    Code.OTHER_CHECKPOINT,
                    "The checkpoint has the tables " + saved.tables().keySet() + " for " + type()
                            + ", but this version of the class has " + tables.keySet()
                            + ". Use the version that wrote the checkpoint, or give the run a new name.");
        Map<String, String> ids = new HashMap<>();
        for (Named each : parameters) ids.put(each.name(), each.parameter().getId());
        saved.updatesOfParameters().forEach((name, count) -> updatesById.put(ids.get(name), count));
        saved.tables().forEach((name, tensors) -> {
            for (Tensor tensor : tensors) {
                NDArray array = manager.create(new Shape(tensor.shape()));
                HostMemory.overwrite(array, tensor.values());
                Objects.requireNonNull(tables.get(name))
                        .put(ids.get(tensor.name()), new ConcurrentHashMap<>(Map.of(array.getDevice(), array)));
            }
        });
        try {
            updates.setAccessible(true);
            updates.setInt(optimizer, saved.updates());
        } catch (IllegalAccessException e) {
            throw new LinkageError(updates + " cannot be set", e);
        }
    }

    private Field fieldOfBaseClass(String name) {
        try {
            return Optimizer.class.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw unsupported("this version of DJL has no field " + name
                    + " in Optimizer. Use the version of DJL that mobula-djl depends on.");
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the callers know the type of their field
    private <T> T read(Field field) {
        try {
            field.setAccessible(true);
            return (T) field.get(optimizer);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field + " cannot be read", e);
        }
    }

    private DjlException unsupported(String reason) {
        return new DjlException(Code.MODEL_UNSUPPORTED, "The optimizer " + type() + " cannot be used: " + reason);
    }
}
