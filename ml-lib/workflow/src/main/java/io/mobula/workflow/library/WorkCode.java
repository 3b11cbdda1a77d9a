package io.mobula.workflow.library;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ReadWatch;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.exec.CapturedFiles;
import io.mobula.run.exec.NamedParts;
import io.mobula.run.reads.JavaPaths;
import io.mobula.run.reads.JavaTexts;
import io.mobula.run.reads.PathTexts;
import io.mobula.run.reads.WorkTexts;
import java.io.File;
import java.io.Serializable;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the code of a trainable or a loop. */
final class WorkCode {

    private WorkCode() {}

    /** Reads no ref, and no file but small ones with settings. */
    static WorkTexts texts(RunStorage storage, Serializable work, Class<?> function) {
        var texts = new JavaTexts.Builder(JavaTexts.NONE);
        var inValues = new LinkedHashSet<File>();
        ValueDigest digest;
        try {
            digest = storage.digest(work, work.getClass().getClassLoader(), part -> {
                texts.addPart(part);
                if (inValues.size() <= WorkReader.MAX_NAMED_FILES) inValues.addAll(WorkReader.pathsOf(part));
                return part instanceof ObjectRef || part instanceof CapturedFiles ? "" : part;
            });
        } catch (ValueException noTaskCanGetIt) {
            return new WorkTexts(JavaTexts.NONE, List.of());
        }
        // A file in a value counts in any case.
        Stream<Path> captured = inValues.stream()
                .filter(file -> !file.isFile())
                .limit(WorkReader.MAX_NAMED_FILES)
                .flatMap(file -> PathTexts.parse(file.getPath()).stream());
        if (work instanceof NamedParts) return new WorkTexts(JavaTexts.NONE, names(captured));
        var bodies = new ArrayList<>(digest.lambdas());
        bodies.addAll(implementations(function, digest.classes()));
        bodies.forEach(body -> texts.addCode(body, work.getClass(), digest.classes()));
        new JavaPaths(texts.build(), _ -> true).inSettings().forEach(texts::addConstant);
        JavaTexts all = texts.build();
        return new WorkTexts(all, names(Stream.concat(captured, pathsInCode(all, storage).stream())));
    }

    private static List<String> names(Stream<Path> paths) {
        return paths.map(Path::toString).distinct().toList();
    }

    /** The existing paths that the texts of Java code name. */
    static List<Path> pathsInCode(JavaTexts texts, RunStorage storage) {
        if (texts.inCode().isEmpty()) return List.of();
        Optional<ReadWatch> watch = storage.watchReads(List.of());
        watch.ifPresent(ReadWatch::close);
        return new JavaPaths(texts, _ -> false)
                .whole(watch.isPresent()).stream()
                        .limit(WorkReader.MAX_NAMED_FILES)
                        .toList();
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
