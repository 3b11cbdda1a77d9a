package io.mobula.workflow.library;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.exec.CapturedFiles;
import io.mobula.run.exec.NamedParts;
import io.mobula.run.reads.JavaTexts;
import java.io.Serializable;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the code of a trainable or a loop. */
final class WorkCode {

    private WorkCode() {}

    /** Reads no ref and no file. */
    static JavaTexts texts(RunStorage storage, Serializable work, Class<?> function) {
        if (work instanceof NamedParts) return JavaTexts.NONE;
        var texts = new JavaTexts.Builder(JavaTexts.NONE);
        ValueDigest digest;
        try {
            digest = storage.digest(work, work.getClass().getClassLoader(), part -> {
                texts.addPart(part);
                return part instanceof ObjectRef || part instanceof CapturedFiles ? "" : part;
            });
        } catch (ValueException noTaskCanGetIt) {
            return JavaTexts.NONE;
        }
        var bodies = new ArrayList<>(digest.lambdas());
        bodies.addAll(implementations(function, digest.classes()));
        bodies.forEach(body -> texts.addCode(body, work.getClass(), digest.classes()));
        return texts.build();
    }

    /**
     * The method of the interface in each of these classes that has it. The analysis of code does not follow calls through
     * Mobula's interfaces.
     */
    static List<Body> implementations(Class<?> function, Set<Class<?>> classes) {
        Method method = Stream.of(function.getMethods())
                .filter(one -> Modifier.isAbstract(one.getModifiers()))
                .findFirst()
                .orElseThrow();
        return classes.stream()
                .filter(type ->
                        method.getDeclaringClass().isAssignableFrom(type) && !type.isHidden() && !type.isInterface())
                .sorted(Comparator.comparing(Class::getName))
                .map(type -> bodyOf(method, type))
                .toList();
    }

    private static Body bodyOf(Method function, Class<?> type) {
        try {
            Class<?> owner = type.getMethod(function.getName(), function.getParameterTypes())
                    .getDeclaringClass();
            var code = new BodyCode(
                    owner.getName().replace('.', '/'),
                    function.getName(),
                    MethodType.methodType(function.getReturnType(), function.getParameterTypes())
                            .toMethodDescriptorString(),
                    owner.isInterface() ? MethodHandleInfo.REF_invokeInterface : MethodHandleInfo.REF_invokeVirtual);
            return Body.of(code, new Object[0], type.getClassLoader());
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
