package io.mobula.wire.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/** The form of a record: its components in their order. It reads through the constructor, which checks the values. */
final class RecordForm implements Form {
    /** @param isOpen whether the field can be read; that is faster at first than a call of the accessor */
    private record Part(RecordComponent component, Field field, boolean isOpen) {
        Object of(Object record) throws ReflectiveOperationException {
            return isOpen ? field.get(record) : component.getAccessor().invoke(record);
        }
    }

    private final RecordFormat format;
    private final DirectAccess direct;
    private final Constructor<?> constructor;
    private final List<Part> parts = new ArrayList<>();

    RecordForm(Class<?> type, RecordFormat format, DirectAccess direct) {
        this.format = format;
        this.direct = direct;
        RecordComponent[] components = type.getRecordComponents();
        var types = new Class<?>[components.length];
        try {
            for (RecordComponent component : components) {
                types[parts.size()] = component.getType();
                Field field = type.getDeclaredField(component.getName());
                parts.add(new Part(component, field, field.trySetAccessible()));
            }
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public void write(Object value, CodedOutputStream out) throws IOException {
        List<?> known = direct.components(value);
        if (known != null && known.size() != parts.size())
            throw new IllegalStateException("Name all components of " + constructor);
        try {
            for (int i = 0; i < parts.size(); i++) {
                Part part = parts.get(i);
                format.formOf(part.field.getGenericType()).write(known != null ? known.get(i) : part.of(value), out);
            }
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public Object read(CodedInputStream in, int depth) throws IOException {
        if (depth == RecordFormat.MAX_DEPTH) throw new IOException("it nests more than " + depth + " records");
        var values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++)
            values[i] = format.formOf(parts.get(i).field.getGenericType()).read(in, depth + 1);
        var components = new DirectAccess.Components(values);
        Record created = direct.create(constructor.getDeclaringClass(), components);
        if (created == null) return byReflection(values);
        if (!components.areAllTaken()) throw new IllegalStateException("Call the full constructor: " + constructor);
        return created;
    }

    private Object byReflection(Object[] values) throws IOException {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException refused) {
            throw new IOException(refused.getCause().getMessage(), refused.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
