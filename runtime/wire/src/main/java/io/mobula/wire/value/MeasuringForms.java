package io.mobula.wire.value;

import org.jspecify.annotations.Nullable;

/** The forms for bytes that are only counted or compared. Refs, handles and sessions are written as their identity, so they need no port. */
final class MeasuringForms extends ProgramForms {
    private static final Form IDENTITY = new Form.WriteOnly() {
        @Override
        void write(Encoder out, Object value) {
            out.sink.i32(System.identityHashCode(value));
        }

        @Override
        Object copy(Copier copier, Object value) {
            return value;
        }
    };

    MeasuringForms(@Nullable ClassLoader program) {
        super(program);
    }

    @Override
    Form of(Class<?> type) {
        Form form = super.of(type);
        return form instanceof SessionForms.Shared ? IDENTITY : form;
    }
}
