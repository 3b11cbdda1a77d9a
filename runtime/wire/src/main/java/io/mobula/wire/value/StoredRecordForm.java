package io.mobula.wire.value;

import io.mobula.api.spi.Migration;
import io.mobula.api.spi.StoredForm;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads one of Mobula's own records by a {@link StoredForm}. */
final class StoredRecordForm extends FieldsForm {
    private static final ClassValue<List<StoredForm>> FORMS = new ClassValue<>() {
        @Override
        protected List<StoredForm> computeValue(Class<?> type) {
            return Migration.get().formsOf(type);
        }
    };

    private final FieldsForm current;
    private final StoredForm stored;

    private StoredRecordForm(FieldsForm current, StoredForm stored) {
        super(current.type, new FieldAccessor[0], current.tag());
        this.current = current;
        this.stored = stored;
    }

    /** See {@link Shape#fingerprint}. */
    static Optional<FieldsForm> withFingerprint(FieldsForm current, int fingerprint) {
        for (StoredForm form : formsOf(current.type)) {
            String described = form.components().stream()
                    .map(part -> FieldAccessor.description(part.name(), part.typeName()))
                    .collect(Collectors.joining());
            if (described.hashCode() == fingerprint) return Optional.of(new StoredRecordForm(current, form));
        }
        return Optional.empty();
    }

    private static List<StoredForm> formsOf(Class<?> type) {
        return type.isRecord() && type.getName().startsWith("io.mobula.") ? FORMS.get(type) : List.of();
    }

    /** See {@link FieldAccessor#read(char, Decoder)}. */
    private static char kind(StoredForm.Component part) {
        Class<?> primitive = Class.forPrimitiveName(part.typeName());
        return primitive == null ? 'L' : primitive.descriptorString().charAt(0);
    }

    @Override
    boolean isWrittenAs(int found) {
        return current.isWrittenAs(found);
    }

    @Override
    Object read(Decoder in, int handle) {
        var values = new HashMap<String, @Nullable Object>();
        for (StoredForm.Component part : stored.components())
            values.put(part.name(), FieldAccessor.read(kind(part), in));
        return stored.reader().apply(values);
    }

    @Override
    void write(Encoder out, Object value) {
        throw new IllegalStateException("a stored form is not written");
    }

    @Override
    Object copy(Copier copier, Object value) {
        throw new IllegalStateException("a stored form is not copied");
    }
}
