package io.mobula.bytecode;

import io.mobula.api.spi.ClassFiles;
import io.mobula.bytecode.StaticAccess.Kind;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The methods of the program's own classes: which static fields they access, and which methods they call.
 *
 * <p>A class belongs to the program if the first two parts of its package are the same as in the start class, for
 * example {@code com.acme}. Libraries are not read. Classes are found through the names that other class files mention.
 *
 * <p>Confined to one thread.
 */
final class ProgramCode {
    /** The largest number of classes that are read; 300 take about 50 ms. */
    private static final int MOST_CLASSES = 300;

    /**
     * Names of JDK methods that change a collection, a map, an atomic, properties or a text buffer.
     * {@code computeIfAbsent} and {@code putIfAbsent} are missing on purpose: they fill caches, and each process may
     * have its own cache.
     */
    private static final Pattern CHANGES = Pattern.compile(
            "(add|put|remove|set|clear|push|pop|poll|offer|take|drain|retain|replace|compute|merge|sort|load|incr|decr|getAnd|accumulate|append|insert|delete|flip|lazySet|update|reset).*");

    /** Matches the names of the program's own methods that probably change their object, such as {@code addItem}. */
    private static final Pattern OWN_CHANGES =
            Pattern.compile("(add|put|remove|set|clear|load|register|increment|append|reset|update)([A-Z].*)?");

    private static final Set<String> FILLS_A_CACHE = Set.of("computeIfAbsent", "putIfAbsent");
    private static final String JDK_VALUES = "java/util/";
    private static final Set<String> TEXT_BUFFERS = Set.of("java/lang/StringBuilder", "java/lang/StringBuffer");
    private static final String JDK_LOGGING = "java/util/logging/";

    /** The static accesses and the calls of one method. */
    private static final class Method {
        final List<StaticAccess> accesses = new ArrayList<>();
        final Set<String> calls = new LinkedHashSet<>();

        /**
         * Whether the method runs only if other code of the program names it. A {@code main} method or an overridden
         * method may be called from elsewhere.
         */
        boolean needsCaller;

        boolean hasCode;
    }

    /** A field, together with the class that declares it. */
    record Declared(String holder, FieldModel field) {
        String key() {
            return holder + "." + field.fieldName().stringValue();
        }
    }

    private final ClassFiles files;
    private final String own;
    private final Map<String, Method> methods = new HashMap<>();
    private final Set<String> called = new HashSet<>();

    private ProgramCode(ClassFiles files, String own) {
        this.files = files;
        this.own = own;
    }

    /**
     * Reads the program, beginning with one class.
     *
     * @param around further classes of the program, such as those on the stack of the submitting thread
     */
    static ProgramCode of(Class<?> start, Collection<Class<?>> around) {
        String name = internal(start);
        var code = new ProgramCode(new ClassFiles(start.getClassLoader()), ClassFiles.prefix(name));
        Set<String> seen = new LinkedHashSet<>(List.of(name));
        for (Class<?> each : around) if (code.isOwn(internal(each))) seen.add(internal(each));
        var waiting = new ArrayDeque<>(seen);
        for (int read = 0; !waiting.isEmpty() && read < MOST_CLASSES; read++) {
            Optional<ClassModel> file = code.files.find(waiting.remove());
            if (file.isEmpty()) continue;
            code.read(file.get());
            for (var constant : file.get().constantPool())
                if (constant instanceof ClassEntry type
                        && code.isOwn(type.asInternalName())
                        && seen.add(type.asInternalName())) waiting.add(type.asInternalName());
        }
        return code;
    }

    private static String internal(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private boolean isOwn(String name) {
        return own.isEmpty() ? name.indexOf('/') < 0 && !name.startsWith("[") : name.startsWith(own);
    }

    private void read(ClassModel type) {
        String name = type.thisClass().asInternalName();
        for (MethodModel model : type.methods()) {
            String key = key(
                    name, model.methodName().stringValue(), model.methodType().stringValue());
            var method = new Method();
            methods.put(key, method);
            boolean isStatic = (model.flags().flagsMask() & ClassFile.ACC_STATIC) != 0;
            method.needsCaller = isStatic
                    && !model.methodName().equalsString("main")
                    && model.attributes().size() <= 1;
            model.code().ifPresent(code -> {
                method.hasCode = true;
                new StaticAccessFinder(key, this::changes, method.accesses::add).read(code);
                for (CodeElement element : code) calls(element, method.calls);
            });
            called.addAll(method.calls);
        }
    }

    static String key(String owner, String name, String descriptor) {
        return owner + "." + name + descriptor;
    }

    static String key(InvokeInstruction call) {
        return key(
                call.owner().asInternalName(),
                call.name().stringValue(),
                call.type().stringValue());
    }

    static String key(DirectMethodHandleDesc handle) {
        String owner = handle.owner().descriptorString();
        return key(owner.substring(1, owner.length() - 1), handle.methodName(), handle.lookupDescriptor());
    }

    private static void calls(CodeElement element, Set<String> found) {
        switch (element) {
            case InvokeInstruction call -> found.add(key(call));
            case InvokeDynamicInstruction site -> {
                for (ConstantDesc argument : site.bootstrapArgs())
                    if (argument instanceof DirectMethodHandleDesc handle) found.add(key(handle));
            }
            default -> {}
        }
    }

    private boolean changes(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        if (owner.startsWith(JDK_VALUES) || TEXT_BUFFERS.contains(owner))
            return !owner.startsWith(JDK_LOGGING)
                    && !FILLS_A_CACHE.contains(name)
                    && CHANGES.matcher(name).matches();
        return isOwn(owner) && OWN_CHANGES.matcher(name).matches();
    }

    /** The method, and all methods of the program that it can reach through calls and lambdas. */
    Set<String> reachedFrom(String start) {
        var reached = new LinkedHashSet<String>();
        var waiting = new ArrayDeque<>(List.of(start));
        while (!waiting.isEmpty()) {
            String key = inherited(waiting.remove());
            Method method = methods.get(key);
            if (method == null || !reached.add(key)) continue;
            waiting.addAll(method.calls);
            if (!method.hasCode) onlyImplementation(key).ifPresent(waiting::add);
        }
        return reached;
    }

    /**
     * The implementation of an abstract method. Empty if the program has several: a body must not be refused for code
     * that it never runs.
     */
    private Optional<String> onlyImplementation(String key) {
        int dot = key.indexOf('.');
        String signature = key.substring(dot);
        List<String> found = methods.entrySet().stream()
                .filter(other -> other.getKey().endsWith(signature) && other.getValue().hasCode)
                .map(Map.Entry::getKey)
                .filter(other -> isSubtype(other.substring(0, other.indexOf('.')), key.substring(0, dot)))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private boolean isSubtype(String name, String supertype) {
        return name.equals(supertype)
                || files.find(name).stream()
                        .flatMap(type -> Stream.concat(type.superclass().stream(), type.interfaces().stream()))
                        .anyMatch(parent -> isSubtype(parent.asInternalName(), supertype));
    }

    /** Finds the method that a call runs if the class that the call names only inherits it. */
    private String inherited(String key) {
        int dot = key.indexOf('.');
        Optional<ClassModel> type = methods.containsKey(key)
                ? Optional.empty()
                : files.find(key.substring(0, dot)).flatMap(this::parent);
        while (type.isPresent()) {
            String there = type.get().thisClass().asInternalName() + key.substring(dot);
            if (methods.containsKey(there)) return there;
            type = parent(type.get());
        }
        return key;
    }

    private Optional<ClassModel> parent(ClassModel type) {
        return type.superclass().flatMap(parent -> files.find(parent.asInternalName()));
    }

    List<StaticAccess> accesses(Collection<String> of) {
        return of.stream()
                .flatMap(key -> Objects.requireNonNull(methods.get(key)).accesses.stream())
                .toList();
    }

    /**
     * The accesses to static fields in all methods that can run and are not in {@code reached}. Class initialisers are
     * left out, because they run in every process.
     */
    List<StaticAccess> accessesElsewhere(Set<String> reached) {
        var found = new ArrayList<StaticAccess>();
        methods.forEach((key, method) -> {
            boolean runs = !key.contains(".<clinit>") && (!method.needsCaller || called.contains(key));
            if (runs && !reached.contains(key)) found.addAll(method.accesses);
        });
        return found;
    }

    /**
     * Finds the declaration of the accessed field. Empty for fields of the JDK and for fields that a compiler
     * generated.
     */
    Optional<Declared> declaration(StaticAccess access) {
        Optional<ClassModel> holder = files.find(access.holder());
        while (holder.isPresent()) {
            for (FieldModel field : holder.get().fields()) {
                if (!field.fieldName().equalsString(access.field())) continue;
                boolean synthetic = (field.flags().flagsMask() & ClassFile.ACC_SYNTHETIC) != 0;
                return synthetic
                        ? Optional.empty()
                        : Optional.of(new Declared(holder.get().thisClass().asInternalName(), field));
            }
            holder = parent(holder.get());
        }
        return Optional.empty();
    }

    /** Whether the field's class creates a random generator with a fixed seed in its class initialiser. */
    boolean isSeeded(Declared field) {
        return files.find(field.holder()).stream()
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString("<clinit>"))
                .flatMap(method -> method.code().stream())
                .flatMap(code -> code.elementStream())
                .anyMatch(element -> element instanceof InvokeInstruction call && RandomCalls.seeds(call));
    }

    /** Whether one of the accesses is of this kind. */
    static boolean any(Collection<StaticAccess> accesses, Kind kind) {
        return accesses.stream().anyMatch(access -> access.kind() == kind);
    }
}
