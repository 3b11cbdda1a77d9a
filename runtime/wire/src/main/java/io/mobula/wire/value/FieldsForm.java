package io.mobula.wire.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Base of the forms that encode a class field by field. */
abstract class FieldsForm extends Form {
    final Class<?> type;
    final FieldAccessor[] accessors;

    /** The {@link Shape#fingerprint} of all fields. */
    final int fingerprint;

    private final int tag;

    /** The fields that are marked as {@link io.mobula.api.spi.AddedField}. */
    private final FieldAccessor[] added;

    private final Shape withoutAdded;
    private final Shape withAdded;
    private volatile @Nullable FieldsForm readerWithoutAdded;

    FieldsForm(Class<?> type, FieldAccessor[] accessors, int tag) {
        this.type = type;
        this.accessors = accessors;
        this.tag = tag;
        var first = new ArrayList<FieldAccessor>();
        var later = new ArrayList<FieldAccessor>();
        for (FieldAccessor field : accessors) (field.isAdded() ? later : first).add(field);
        added = later.toArray(new FieldAccessor[0]);
        withoutAdded = Shape.byFingerprint(type, first);
        withAdded = later.isEmpty() ? withoutAdded : Shape.byNames(type, List.of(accessors));
        fingerprint = withAdded.fingerprint();
    }

    @Override
    final boolean isReplaceable() {
        return true;
    }

    final int tag() {
        return tag;
    }

    final FieldsForm expect(int found) {
        if (!isWrittenAs(found)) throw new ByteSource.Malformed("tag " + found + " for " + type.getName());
        return this;
    }

    boolean isWrittenAs(int found) {
        return tag == found;
    }

    /** The form that reads objects with these {@link FieldList#fields}. */
    final FieldsForm reading(String fields) {
        return fields.equals(withAdded.fieldList().fields()) ? this : new EarlierForm(this, fields);
    }

    /** The form that reads values of an earlier version of this class, if the class can still be made from them. */
    Optional<FieldsForm> earlier(int earlierFingerprint) {
        if (earlierFingerprint != withoutAdded.fingerprint())
            return StoredRecordForm.withFingerprint(this, earlierFingerprint);
        FieldsForm reader = readerWithoutAdded;
        if (reader == null)
            readerWithoutAdded = reader = reading(withoutAdded.fieldList().fields());
        return Optional.of(reader);
    }

    final void writeFields(Encoder out, Object value) {
        shapeOf(value).write(out, value);
    }

    private Shape shapeOf(Object value) {
        for (FieldAccessor field : added) if (field.isSet(field.value(value))) return withAdded;
        return withoutAdded;
    }
}
