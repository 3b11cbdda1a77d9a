package io.mobula.wire.value;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.BodyCode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Writes and copies a lambda inside a value. It is read as a real lambda of the reader's class loader, so it can be
 * captured and sent again.
 *
 * <p>Task bodies do not use this form: {@code api.spi.Body} takes them apart, and only their captures are encoded.
 */
@SuppressWarnings("ReferenceEquality") // compares by identity
final class LambdaForm extends Form.WriteOnly {
    private final Class<?> type;
    private final MethodHandle writeReplace;
    private volatile @Nullable LambdaSite site;
    private volatile @Nullable BodyCode code;

    private LambdaForm(Class<?> type, MethodHandle writeReplace) {
        this.type = type;
        this.writeReplace = writeReplace;
    }

    static Form of(Class<?> type, String supertype) {
        try {
            Method method = type.getDeclaredMethod("writeReplace");
            method.setAccessible(true);
            MethodHandle handle = MethodHandles.lookup().unreflect(method);
            return new LambdaForm(type, handle.asType(MethodType.methodType(Object.class, Object.class)));
        } catch (NoSuchMethodException none) {
            return new Refused(
                    ErrorCode.CAPTURE_NOT_A_LAMBDA,
                    "a hidden class of type " + supertype + " cannot travel",
                    "Use a lambda or a record");
        } catch (InaccessibleObjectException | IllegalAccessException closed) {
            return new Refused(
                    ErrorCode.CAPTURE_PACKAGE_CLOSED,
                    "a lambda made in package " + type.getPackageName() + " cannot be read",
                    "Add `opens " + type.getPackageName() + ";` to its module-info");
        }
    }

    @Override
    void write(Encoder out, Object value) {
        if (!out.beginWhole(value, Tag.LAMBDA)) return;
        SerializedLambda parts = parts(value);
        if (out.snippets != null) out.snippets.add(code(parts));
        if (out.writeLambda(type)) {
            LambdaSite.write(out, parts);
            out.found(code(parts));
        }
        int i = 0;
        try {
            for (; i < parts.getCapturedArgCount(); i++) out.write(parts.getCapturedArg(i));
        } catch (Unshippable refusal) {
            throw refusal.inLambda(value, i);
        }
        out.endWhole();
    }

    @Override
    Object copy(Copier copier, Object value) {
        SerializedLambda parts = parts(value);
        @Nullable Object[] captured = new Object[parts.getCapturedArgCount()];
        for (int i = 0; i < captured.length; i++) captured[i] = parts.getCapturedArg(i);
        boolean same = true;
        int i = 0;
        try {
            for (; i < captured.length; i++) {
                Object copy = copier.copy(captured[i]);
                same &= copy == captured[i];
                captured[i] = copy;
            }
        } catch (Unshippable refusal) {
            throw refusal.inLambda(value, i);
        }
        return same ? value : site(parts).make(captured);
    }

    private BodyCode code(SerializedLambda parts) {
        BodyCode known = code;
        if (known == null)
            code = known = new BodyCode(
                    parts.getImplClass(),
                    parts.getImplMethodName(),
                    parts.getImplMethodSignature(),
                    parts.getImplMethodKind());
        return known;
    }

    private LambdaSite site(SerializedLambda parts) {
        LambdaSite known = site;
        if (known == null) site = known = LambdaSite.of(parts, new ClassResolver(type.getClassLoader()));
        return known;
    }

    private SerializedLambda parts(Object value) {
        try {
            return (SerializedLambda) (Object) writeReplace.invokeExact(value);
        } catch (Throwable t) {
            throw Thrown.by(t);
        }
    }

    static final class Reader extends Form {
        @Override
        void write(Encoder out, Object value) {
            throw new IllegalStateException("written by its class");
        }

        @Override
        Object copy(Copier copier, Object value) {
            throw new IllegalStateException("copied by its class");
        }

        @Override
        Object read(Decoder in, int handle) {
            LambdaSite site = in.lambda();
            Object[] captured = new Object[site.captures()];
            for (int i = 0; i < captured.length; i++) captured[i] = in.read();
            return site.make(captured);
        }
    }
}
