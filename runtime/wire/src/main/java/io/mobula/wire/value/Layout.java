package io.mobula.wire.value;

import io.mobula.api.spi.BodyCode;
import io.mobula.code.Blob;
import io.mobula.core.id.RefKey;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * An encoded value whose large arrays and buffers are not copied yet, so that they can be copied straight to their
 * destination. They must not change until then.
 *
 * <p>Thread safety: confined to the thread that created it.
 */
public final class Layout {
    private final ByteSink sink;
    private final List<RefKey> refs;
    private final @Nullable IdentityNumbers shapes;
    private final List<BodyCode> lambdas;
    private final boolean hasRandomGenerator;

    Layout(
            ByteSink sink,
            List<RefKey> refs,
            @Nullable IdentityNumbers shapes,
            List<BodyCode> lambdas,
            boolean hasRandomGenerator) {
        this.sink = sink;
        this.refs = refs;
        this.shapes = shapes;
        this.lambdas = lambdas;
        this.hasRandomGenerator = hasRandomGenerator;
    }

    public long sizeBytes() {
        return sink.size();
    }

    /** Two different checksums of the bytes, with 32 bits each. */
    public long checksum() {
        var first = new CRC32C();
        var second = new CRC32();
        sink.forEachPiece(piece -> {
            first.update(piece.duplicate());
            second.update(piece);
        });
        return first.getValue() << Integer.SIZE | second.getValue();
    }

    /** The refs inside the value, each once, in order of first appearance. */
    public List<RefKey> refs() {
        return refs;
    }

    /** The code of the lambdas within the value. */
    public List<BodyCode> lambdas() {
        return lambdas;
    }

    /** The record and bean classes within the value. */
    public List<Class<?>> objectClasses() {
        if (shapes == null) return List.of();
        var types = new ArrayList<Class<?>>(shapes.size());
        shapes.forEach(shape -> types.add(((Shape) shape).type()));
        return types;
    }

    /** Whether the value contains a {@link java.util.Random}. */
    public boolean hasRandomGenerator() {
        return hasRandomGenerator;
    }

    /** Visits the fields of each record and bean class within the value. */
    public void forEachFieldList(Consumer<FieldList> each) {
        if (shapes != null) shapes.forEach(shape -> each.accept(((Shape) shape).fieldList()));
    }

    /** Copies the encoded value into a target of {@link #sizeBytes} bytes. */
    public void writeTo(MemorySegment target) {
        writeTo(target, (from, to) -> to.copyFrom(from));
    }

    /** Like {@link #writeTo(MemorySegment)}, with a function that copies a large array to the start of a segment. */
    public void writeTo(MemorySegment target, BiConsumer<MemorySegment, MemorySegment> copyArray) {
        sink.writeTo(target, copyArray);
    }

    /** Copies the encoded value into an array. Throws {@link Unshippable} above 2 GiB. */
    public Encoded encoded() {
        return new Encoded(sink.toBytes(), refs);
    }

    /** The bytes without a copy of the large arrays. Any thread may read them. */
    public Blob asBlob() {
        return sink.asBlob();
    }
}
