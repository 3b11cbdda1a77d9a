package io.mobula.bytecode;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.Hash64;
import io.mobula.bytecode.Instructions.Range;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Computes the {@link CodeHash} of one method. It hashes methods and static fields in the order in which the code
 * mentions them, so their order in the source does not count. Confined to one thread.
 */
final class ReachedCode {
    /** The number of an anonymous or a local class, which changes when another one is added before it. */
    private static final Pattern CLASS_NUMBER = Pattern.compile("\\$\\d+");

    private static final Pattern LAMBDA_NUMBER = Pattern.compile("(\\$[0-9a-f]+)?\\$\\d+$");
    private static final Set<String> METHODS_OF_OBJECT = Set.of("equals", "hashCode", "toString");

    /** Supertypes through which other code can call only the methods of {@code Object}. */
    private static final Set<String> PLAIN_SUPERTYPES =
            Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum", "java/io/Serializable");

    private record Call(String owner, String name, String descriptor) {}

    /** Is told what the hash covers, and may add to it. */
    interface Observer {
        /** @param jumpTargets the indexes of the instructions that a jump leads to */
        default void hashed(List<Instruction> code, Set<Integer> jumpTargets) {}

        /** Objects of the first of these classes may exist. */
        default void created(List<ClassModel> withSupertypes) {}
    }

    static final Observer NONE = new Observer() {};

    private final ProgramClasses classes;
    private final Observer observer;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final Set<MethodModel> methods = new HashSet<>();
    private final Set<MethodModel> openLambdas = new HashSet<>();
    private final Set<FieldModel> fields = new HashSet<>();
    private final Map<ClassModel, ClassInitialiser> initialisers = new HashMap<>();
    private final Set<Call> virtualCalls = new LinkedHashSet<>();
    /** The classes whose objects may receive the virtual calls, each with the names of its supertypes. */
    private final Map<String, Set<String>> receivers = new LinkedHashMap<>();

    private final Set<String> texts = new LinkedHashSet<>();

    private long hash;

    ReachedCode(ProgramClasses classes, Observer observer) {
        this.classes = classes;
        this.observer = observer;
    }

    static long hash(Class<?> owner, BodyCode code) {
        var reached = new ReachedCode(ProgramClasses.around(owner), NONE);
        reached.start(code);
        return reached.finish();
    }

    /** See {@link CodeHash#ofLambda}. */
    static long hashLambda(Class<?> owner, BodyCode code) {
        var reached = new ReachedCode(ProgramClasses.around(owner), NONE);
        reached.start(code);
        return code.name().startsWith("lambda$") ? reached.hash : reached.finish();
    }

    /** See {@link CodeHash#ofOverrides}. */
    static long hashOverrides(Class<?> owner, BodyCode code, List<String> objectClasses) {
        var reached = new ReachedCode(ProgramClasses.around(owner), NONE);
        reached.start(code);
        long without = reached.finish();
        reached.captured(objectClasses);
        long with = reached.finish();
        return with == without ? 0 : with;
    }

    /** See {@link CodeHash#textsOf}. */
    static List<String> texts(Class<?> owner, BodyCode code, List<String> objectClasses) {
        var reached = new ReachedCode(ProgramClasses.around(owner), NONE);
        reached.start(code);
        reached.captured(objectClasses);
        reached.finish();
        return List.copyOf(reached.texts);
    }

    void start(BodyCode code) {
        handle(new Call(code.owner(), code.name(), code.descriptor()), code.kind());
    }

    /** Lets the virtual calls reach the methods of objects that the code gets, but does not create. */
    void captured(List<String> objectClasses) {
        for (String name : objectClasses)
            if (!receivers.containsKey(name)) dispatchTo(name, supertypes(classes.withSupertypes(name)));
    }

    /** Hashes all that is reached so far. */
    @CanIgnoreReturnValue
    long finish() {
        while (!waiting.isEmpty()) waiting.remove().run();
        return hash;
    }

    private void add(long number) {
        hash = Hash64.combine(hash, number);
    }

    void add(String text) {
        add(Hash64.of(text));
    }

    void addType(String nameOrDescriptor) {
        add(CLASS_NUMBER.matcher(nameOrDescriptor).replaceAll("#"));
    }

    private void code(MethodModel method) {
        addType(method.methodType().stringValue());
        add(method.flags().flagsMask() & (ClassFile.ACC_STATIC | ClassFile.ACC_SYNCHRONIZED));
        var code = new Instructions(method);
        code(code, code.whole());
    }

    void code(Instructions code, Range range) {
        add(range.to() - range.from());
        int next = range.from();
        var jumpTargets = new HashSet<Integer>();
        for (Instruction instruction : code.in(range)) {
            next++;
            add(generalOpcode(instruction).bytecode());
            // The slots of local variables depend on -g, so a variable is described by the places that read it.
            for (int slot : Instructions.slot(instruction).stream().toArray()) {
                if (code.isParameter(slot)) add(slot);
                else if (instruction instanceof StoreInstruction)
                    code.readers(slot, next).stream().forEach(reader -> add((long) reader - range.from()));
            }
            for (Label target : Instructions.targets(instruction)) {
                add(code.index(target) - range.from());
                jumpTargets.add(code.index(target) - range.from());
            }
            operands(instruction);
        }
        for (ExceptionCatch handler : code.handlers()) {
            if (!range.contains(code.index(handler.handler()))) continue;
            for (Label label : List.of(handler.tryStart(), handler.tryEnd(), handler.handler()))
                add(code.index(label) - range.from());
            handler.catchType().ifPresent(type -> addType(type.asInternalName()));
        }
        observer.hashed(code.in(range), jumpTargets);
    }

    /**
     * The opcode to hash for an instruction. Variants that depend on a variable's slot or on the size of the constant
     * pool get the same one.
     */
    private static Opcode generalOpcode(Instruction instruction) {
        return switch (instruction) {
            case ConstantInstruction _ -> Opcode.LDC;
            case LoadInstruction _ -> Opcode.ALOAD;
            case StoreInstruction _ -> Opcode.ASTORE;
            default -> instruction.opcode();
        };
    }

    private void operands(Instruction instruction) {
        switch (instruction) {
            case ConstantInstruction load -> constant(load.constantValue());
            case IncrementInstruction increment -> add(increment.constant());
            case TableSwitchInstruction table -> table.cases().forEach(each -> add(each.caseValue()));
            case LookupSwitchInstruction lookup -> lookup.cases().forEach(each -> add(each.caseValue()));
            case TypeCheckInstruction check -> addType(check.type().asInternalName());
            case NewObjectInstruction object -> addType(object.className().asInternalName());
            case NewPrimitiveArrayInstruction array -> add(array.typeKind().newarrayCode());
            case NewReferenceArrayInstruction array ->
                addType(array.componentType().asInternalName());
            case NewMultiArrayInstruction array -> addType(array.arrayType().asInternalName() + array.dimensions());
            case FieldInstruction field -> field(field);
            case InvokeInstruction invoke -> {
                var call = new Call(
                        invoke.owner().asInternalName(),
                        invoke.name().stringValue(),
                        invoke.type().stringValue());
                call(call);
                if (invoke.opcode() == Opcode.INVOKEVIRTUAL || invoke.opcode() == Opcode.INVOKEINTERFACE)
                    virtualCall(call);
            }
            case InvokeDynamicInstruction site -> {
                add(site.name().stringValue());
                addType(site.type().stringValue());
                constant(site.bootstrapMethod());
                site.bootstrapArgs().forEach(this::constant);
            }
            default -> {}
        }
    }

    private void constant(ConstantDesc constant) {
        if (constant instanceof String text) texts.add(text);
        switch (constant) {
            case ClassDesc type -> addType(type.descriptorString());
            case MethodTypeDesc type -> addType(type.descriptorString());
            case DirectMethodHandleDesc handle -> {
                String owner = handle.owner().descriptorString();
                handle(
                        new Call(
                                owner.substring(1, owner.length() - 1), handle.methodName(), handle.lookupDescriptor()),
                        handle.refKind());
            }
            case DynamicConstantDesc<?> dynamic -> {
                add(dynamic.constantName());
                constant(dynamic.bootstrapMethod());
                dynamic.bootstrapArgsList().forEach(this::constant);
            }
            default -> add(constant.getClass().getName() + ":" + constant);
        }
    }

    /** Adds a lambda or a method reference. The code of a lambda takes the place of its name. */
    private void handle(Call call, int kind) {
        if (!call.name.startsWith("lambda$")) {
            call(call);
            if (kind == MethodHandleInfo.REF_invokeVirtual || kind == MethodHandleInfo.REF_invokeInterface)
                virtualCall(call);
            return;
        }
        Optional<MethodModel> lambda =
                classes.find(call.owner).flatMap(type -> ClassFiles.method(type, call.name, call.descriptor));
        if (lambda.isPresent() && openLambdas.add(lambda.get())) {
            code(lambda.get());
            openLambdas.remove(lambda.get());
        } else {
            addType(call.owner + "." + LAMBDA_NUMBER.matcher(call.name).replaceAll(""));
        }
    }

    private void call(Call call) {
        addType(call.owner + "." + call.name + call.descriptor);
        reach(call.owner, call);
        if (call.name.equals(ConstantDescs.INIT_NAME)) receiver(call.owner);
    }

    /** Reaches the method that the call runs in this class, which may inherit it. */
    private void reach(String owner, Call call) {
        for (ClassModel type : classes.withSupertypes(owner)) {
            Optional<MethodModel> method = ClassFiles.method(type, call.name, call.descriptor);
            method.ifPresent(this::reach);
            if (method.isPresent() && !type.flags().has(AccessFlag.INTERFACE)) return;
        }
    }

    void reach(MethodModel method) {
        if (!methods.add(method)) return;
        waiting.add(() -> {
            addType(method.parent().orElseThrow().thisClass().asInternalName());
            add(method.methodName().stringValue());
            code(method);
        });
    }

    private void virtualCall(Call call) {
        if (classes.find(call.owner).isEmpty() || !virtualCalls.add(call)) return;
        receivers.forEach((receiver, supertypes) -> {
            if (supertypes.contains(call.owner)) reach(receiver, call);
        });
        reachInPermitted(call.owner, call);
    }

    private void reachInPermitted(String sealed, Call call) {
        classes.find(sealed).flatMap(type -> type.findAttribute(Attributes.permittedSubclasses())).stream()
                .flatMap(permitted -> permitted.permittedSubclasses().stream())
                .map(ClassEntry::asInternalName)
                .sorted()
                .forEach(subtype -> {
                    reach(subtype, call);
                    reachInPermitted(subtype, call);
                });
    }

    /** Reaches the methods of a new object that the program calls, and those that a library may call. */
    void receiver(String name) {
        if (receivers.containsKey(name) || classes.find(name).isEmpty()) return;
        List<ClassModel> types = classes.withSupertypes(name);
        Set<String> supertypes = supertypes(types);
        supertypes.forEach(this::addType);
        observer.created(types);
        dispatchTo(name, supertypes);
        boolean extendsLibrary = supertypes.stream()
                .anyMatch(type ->
                        !PLAIN_SUPERTYPES.contains(type) && classes.find(type).isEmpty());
        types.stream()
                .flatMap(type -> type.methods().stream())
                .filter(method -> extendsLibrary
                        ? mayOverride(method)
                        : METHODS_OF_OBJECT.contains(method.methodName().stringValue()))
                .sorted(Comparator.comparing(method ->
                        method.methodName().stringValue() + method.methodType().stringValue()))
                .forEach(this::reach);
    }

    /** Lets the virtual calls, also those that are found later, reach the methods of this class. */
    private void dispatchTo(String name, Set<String> supertypes) {
        receivers.put(name, supertypes);
        for (Call call : virtualCalls) if (supertypes.contains(call.owner)) reach(name, call);
    }

    private static Set<String> supertypes(List<ClassModel> types) {
        var supertypes = new TreeSet<String>();
        for (ClassModel type : types) {
            type.superclass().ifPresent(parent -> supertypes.add(parent.asInternalName()));
            type.interfaces().forEach(each -> supertypes.add(each.asInternalName()));
        }
        return supertypes;
    }

    private static boolean mayOverride(MethodModel method) {
        return (method.flags().has(AccessFlag.PUBLIC) || method.flags().has(AccessFlag.PROTECTED))
                && !method.flags().has(AccessFlag.STATIC)
                && !method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    private void field(FieldInstruction access) {
        String owner = access.owner().asInternalName();
        String name = access.name().stringValue();
        addType(owner + ":" + access.type().stringValue());
        Optional<ClassModel> type = classes.find(owner);
        // An inner class keeps a captured local variable in a field that is named after it.
        if (name.startsWith("val$") && type.isPresent()) {
            add(type.get().fields().stream()
                    .takeWhile(each -> !each.fieldName().equalsString(name))
                    .count());
        } else {
            add(name);
        }
        if (access.opcode() == Opcode.GETSTATIC) staticField(owner, name);
        if (access.opcode() == Opcode.GETFIELD) type.ifPresent(this::enumConstants);
    }

    /** Reaches the constants of an enum, because their arguments are the values of its fields. */
    void enumConstants(ClassModel type) {
        for (FieldModel field : type.fields()) if (field.flags().has(AccessFlag.ENUM)) initialisation(type, field);
    }

    private void staticField(String owner, String name) {
        for (ClassModel type : classes.withSupertypes(owner)) {
            for (FieldModel field : type.fields())
                if (field.fieldName().equalsString(name)) initialisation(type, field);
        }
    }

    void initialisation(ClassModel type, FieldModel field) {
        if (!fields.add(field)) return;
        field.findAttribute(Attributes.constantValue())
                .ifPresent(value -> constant(value.constant().constantValue()));
        ClassFiles.method(type, ConstantDescs.CLASS_INIT_NAME, "()V")
                .ifPresent(method -> waiting.add(() -> {
                    var initialiser = initialisers.computeIfAbsent(type, _ -> new ClassInitialiser(type, method));
                    for (Range statement :
                            initialiser.statementsFor(field.fieldName().stringValue()))
                        code(initialiser.code(), statement);
                }));
    }
}
