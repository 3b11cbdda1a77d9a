package io.mobula.wire.value;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.RefKey;
import io.mobula.wire.value.ByteSource.Malformed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads one object graph from bytes, and remembers objects and classes for back references. */
final class Decoder {
    final ByteSource source;
    final ClassResolver loader;
    final ProgramForms forms;
    final Cycles cycles = new Cycles();
    private final RefsPort port;
    private int depth;
    private final List<@Nullable Object> objects = new ArrayList<>(0);
    private final List<Class<?>> classes = new ArrayList<>(0);
    private final List<FieldsForm> shapes = new ArrayList<>(0);
    private final List<LambdaSite> lambdas = new ArrayList<>(0);
    private final Map<RefKey, ObjectRef<?>> refs = new HashMap<>(0);

    Decoder(ByteSource source, ClassResolver loader, ProgramForms forms, RefsPort port) {
        this.source = source;
        this.loader = loader;
        this.forms = forms;
        this.port = port;
    }

    @Nullable
    Object read() {
        int tag = source.u8();
        if (tag == Tag.NULL) return null;
        if (tag == Tag.BACK) return seen(source.count());
        if (++depth > Encoder.DEPTH_MAX) throw new Malformed("nested more than " + Encoder.DEPTH_MAX + " objects deep");
        int handle = -1;
        if ((tag & Tag.TRACKED) != 0) {
            handle = objects.size();
            objects.add(null);
        }
        Form form = switch (tag) {
            case Tag.RECORD, Tag.SMALL_RECORD, Tag.BEAN -> shape(tag);
            default -> Forms.byTag(tag);
        };
        Object value = form.read(this, handle);
        if (form instanceof FieldsForm fields && forms instanceof SavedForms) ItemTypes.check(fields, value);
        if (handle >= 0) objects.set(handle, value);
        if (--depth == 0) cycles.finish();
        return value;
    }

    /** Reads a value that must not be null. */
    Object readValue() {
        Object value = read();
        if (value == null) throw new Malformed("a required value is null");
        return value;
    }

    private Object seen(int handle) {
        Object value = handle < objects.size() ? objects.get(handle) : null;
        if (value == null) throw new Malformed("object " + handle + " is referenced before it was read");
        cycles.metAgain(value);
        return value;
    }

    /** Registers an object before its parts are read, so that they can refer back to it. */
    void bind(int handle, Object value) {
        objects.set(handle, value);
    }

    Class<?> readClass() {
        int number = source.count();
        if (number > 0) return known(classes, number);
        Class<?> type = loader.at(source);
        classes.add(type);
        return type;
    }

    private FieldsForm shape(int tag) {
        int number = source.count();
        if (number > 0) return known(shapes, number).expect(tag);
        Class<?> type = loader.at(source);
        int fingerprint = source.i32();
        if (!(Form.of(type) instanceof FieldsForm current)) throw loader.versionMismatch(type);
        FieldsForm form = current.fingerprint == fingerprint ? current : otherVersion(current, fingerprint);
        shapes.add(form.expect(tag));
        return form;
    }

    private FieldsForm otherVersion(FieldsForm current, int fingerprint) {
        if (fingerprint == Shape.LIST_FOLLOWS) return current.reading(source.utf8());
        return forms.earlier(current, fingerprint).orElseThrow(() -> loader.versionMismatch(current.type));
    }

    /** Reads the class of an ordinary object, and returns the form that reads its fields. */
    FieldsForm bean() {
        return shape(Tag.BEAN);
    }

    LambdaSite lambda() {
        int number = source.count();
        if (number > 0) return known(lambdas, number);
        LambdaSite site = LambdaSite.read(this);
        lambdas.add(site);
        return site;
    }

    static <T> T known(List<T> table, int number) {
        if (number > table.size()) throw new Malformed("entry " + number + " of a table of " + table.size());
        return table.get(number - 1);
    }

    String name() {
        return source.utf8();
    }

    ObjectRef<?> resolve(RefKey key) {
        return refs.computeIfAbsent(key, port::resolve);
    }

    ActorHandle<?> resolve(ActorHandleData data) {
        return port.resolve(data);
    }

    PlacementGroup resolve(GroupSpec spec) {
        return port.resolve(spec);
    }

    Mobula session(String namespace) {
        return port.session(namespace);
    }
}
