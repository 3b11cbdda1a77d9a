package io.mobula.wire.value;

import io.mobula.api.spi.ProgramSerialization;
import java.io.IOException;
import java.io.NotSerializableException;

/** Leaves an object and all that it contains to Java serialization, which allows cycles and compatible changes of classes. */
final class SerializedGraphForm extends Form.WriteOnly {
    private final ClassLoader program;

    SerializedGraphForm(ClassLoader program) {
        this.program = program;
    }

    @Override
    void write(Encoder out, Object value) {
        try {
            byte[] bytes = ProgramSerialization.write(value, program);
            out.sink.u8(Tag.SERIALIZED_GRAPH);
            out.sink.count(bytes.length);
            out.sink.raw(ArrayForms.segment(bytes));
        } catch (NotSerializableException inside) {
            throw Unshippable.of(
                    "a " + inside.getMessage() + " within its "
                            + value.getClass().getName() + " is not Serializable",
                    "Make it Serializable");
        } catch (IOException refused) {
            throw Unshippable.of(String.valueOf(refused.getMessage()), "Save its data instead");
        }
    }

    @Override
    Object copy(Copier copier, Object value) {
        throw new IllegalStateException("archived values are not copied");
    }

    static final class Reader extends Form.ReadOnly {
        @Override
        Object read(Decoder in, int handle) {
            if (!(in.forms instanceof ArchiveForms)) throw new ByteSource.Malformed("an archived object in a message");
            try {
                return ProgramSerialization.read(in.source.bytes(), in.loader.loader());
            } catch (IOException refused) {
                throw Unshippable.of(String.valueOf(refused.getMessage()), "Load it with the classes that wrote it");
            }
        }
    }
}
