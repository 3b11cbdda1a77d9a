package io.mobula.bytecode;

import io.mobula.api.spi.ClassFiles;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the texts and paths that code builds from constants, such as {@code FOLDER.resolve("train.csv")}. It follows
 * them through variables, fields, parameters and results. A value with an unknown part is left out.
 *
 * <p>Methods that can be overridden count as one if they have the same name and descriptor.
 * Confined to one thread.
 */
final class ConstantPaths {
    private static final int MAX_VALUES = 200;
    private static final int MAX_CHARS = 4096;

    /** A value that takes a longer chain of instructions is unknown, so that the search fits on the stack. */
    private static final int MAX_DEPTH = 100;

    /** Marks an argument in a recipe of {@link java.lang.invoke.StringConcatFactory}. */
    private static final String ARGUMENT = "\u0001";

    /** The operand of an instruction. It is searched for only if a path depends on it. */
    private record Source(Expression user, int slotsAbove) {}

    /** An instruction in one call of its method, or in any call if the caller is null. */
    private record Visit(Expression at, @Nullable Expression caller) {}

    private final ProgramClasses classes;
    /** The values that each field, parameter and result gets. */
    private final Map<String, List<Source>> sources = new HashMap<>();

    private final Map<Visit, List<String>> known = new HashMap<>();
    private final Map<String, String> calledMethods = new HashMap<>();
    private int depth;

    ConstantPaths(ProgramClasses classes, Collection<Expression> code) {
        this.classes = classes;
        code.forEach(this::addSources);
    }

    private void addSources(Expression at) {
        switch (at.instruction()) {
            case FieldInstruction field
            when field.opcode() == Opcode.PUTSTATIC || field.opcode() == Opcode.PUTFIELD -> add(name(field), at, 0);
            case ReturnInstruction exit when exit.opcode() == Opcode.ARETURN -> add(name(at.method()), at, 0);
            case InvokeInstruction call
            when isOwn(call) ->
                addArguments(at, name(call), call.typeSymbol(), call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction site -> {
                for (ConstantDesc argument : site.bootstrapArgs())
                    if (argument instanceof DirectMethodHandleDesc lambda)
                        addArguments(at, name(lambda), site.typeSymbol(), 0);
            }
            default -> {}
        }
    }

    private void addArguments(Expression call, String callee, MethodTypeDesc type, int firstSlot) {
        int slots = StackEffect.parameterSlots(type);
        for (int i = 0; i < slots; i++) add(parameter(callee, firstSlot + i), call, slots - 1 - i);
    }

    private void add(String place, Expression user, int slotsAbove) {
        sources.computeIfAbsent(place, _ -> new ArrayList<>()).add(new Source(user, slotsAbove));
    }

    boolean isOwn(InvokeInstruction call) {
        return classes.find(call.owner().asInternalName()).isPresent();
    }

    /** An instruction may name a subclass of the class that declares the field. */
    private String name(FieldInstruction field) {
        String name = field.name().stringValue();
        return classes.withSupertypes(field.owner().asInternalName()).stream()
                        .filter(type -> type.fields().stream()
                                .anyMatch(each -> each.fieldName().equalsString(name)))
                        .findFirst()
                        .map(ClassModel::thisClass)
                        .orElse(field.owner())
                        .asInternalName()
                + "." + name;
    }

    private String name(InvokeInstruction call) {
        return name(
                call.owner().asInternalName(),
                call.name().stringValue(),
                call.type().stringValue());
    }

    private String name(DirectMethodHandleDesc lambda) {
        String owner = lambda.owner().descriptorString();
        return name(owner.substring(1, owner.length() - 1), lambda.methodName(), lambda.lookupDescriptor());
    }

    private String name(String owner, String method, String descriptor) {
        return calledMethods.computeIfAbsent(
                owner + "." + method + descriptor,
                _ -> classes.withSupertypes(owner).stream()
                        .flatMap(type -> ClassFiles.method(type, method, descriptor).stream())
                        .findFirst()
                        .map(ConstantPaths::name)
                        .orElse(method + descriptor));
    }

    private static String name(MethodModel method) {
        boolean isFixed = method.flags().has(AccessFlag.STATIC)
                || method.flags().has(AccessFlag.PRIVATE)
                || method.methodName().equalsString(ConstantDescs.INIT_NAME);
        String owner = isFixed ? method.parent().orElseThrow().thisClass().asInternalName() + "." : "";
        return owner + method.methodName() + method.methodType();
    }

    private static String parameter(String method, int slot) {
        return method + " " + slot;
    }

    /** The values that any of the expressions may have. */
    List<String> of(List<Expression> alternatives) {
        return of(alternatives, null);
    }

    private List<String> of(List<Expression> alternatives, @Nullable Expression caller) {
        if (depth == MAX_DEPTH) return List.of();
        depth++;
        var values = new ArrayList<String>();
        for (Expression each : alternatives) {
            var visit = new Visit(each, caller);
            // The empty list ends a cycle.
            if (known.putIfAbsent(visit, List.of()) == null) known.put(visit, compute(each, caller));
            values.addAll(Objects.requireNonNull(known.get(visit)));
        }
        depth--;
        return limited(values.stream());
    }

    /** The expressions that this instruction puts into the place, or that any instruction does if it is null. */
    private List<Expression> in(String place, @Nullable Expression user) {
        return sources.getOrDefault(place, List.of()).stream()
                .filter(source -> user == null || source.user.equals(user))
                .flatMap(source -> source.user.operand(source.slotsAbove).stream())
                .toList();
    }

    private List<String> compute(Expression at, @Nullable Expression caller) {
        return switch (at.instruction()) {
            case ConstantInstruction constant when constant.constantValue() instanceof String text -> List.of(text);
            case FieldInstruction field -> of(in(name(field), null));
            case LoadInstruction load ->
                limited(Stream.concat(
                        of(at.assignedTo(load.slot()), caller).stream(),
                        of(in(parameter(name(at.method()), load.slot()), caller)).stream()));
            case InvokeInstruction call -> isOwn(call) ? of(in(name(call), null), at) : result(at, call, caller);
            case InvokeDynamicInstruction site
            when site.name().equalsString("makeConcatWithConstants") -> concatenation(at, site, caller);
            // The array with the further arguments of Path.of counts as their joined path.
            case NewReferenceArrayInstruction _ -> List.of("");
            case ArrayStoreInstruction _ ->
                pairs(of(at.operand(3), caller), of(at.operand(0), caller), ConstantPaths::join);
            default -> List.of();
        };
    }

    private List<String> result(Expression at, InvokeInstruction call, @Nullable Expression caller) {
        int count = call.typeSymbol().parameterCount();
        String owner = call.owner().asInternalName();
        return switch (owner.substring(owner.lastIndexOf('/') + 1) + "." + call.name() + "/" + count) {
            case "Path.of/2", "Paths.get/2", "File.<init>/2" ->
                pairs(of(at.operand(1), caller), of(at.operand(0), caller), ConstantPaths::join);
            case "Path.resolve/1" ->
                pairs(
                        of(at.operand(1), caller),
                        of(at.operand(0), caller),
                        (folder, name) -> name.startsWith("/") ? name : join(folder, name));
            case "File.<init>/1",
                    "File.toPath/0",
                    "File.getPath/0",
                    "File.getAbsolutePath/0",
                    "Path.toFile/0",
                    "Path.toString/0",
                    "Path.toAbsolutePath/0",
                    "Path.normalize/0",
                    "String.valueOf/1" -> of(at.operand(0), caller);
            case "System.getProperty/1" ->
                limited(of(at.operand(0), caller).stream()
                        .map(System.getProperties()::getProperty)
                        .filter(Objects::nonNull));
            case "System.getProperty/2" ->
                pairs(of(at.operand(1), caller), of(at.operand(0), caller), System.getProperties()::getProperty);
            case "System.getenv/1" ->
                limited(of(at.operand(0), caller).stream().map(System::getenv).filter(Objects::nonNull));
            default -> List.of();
        };
    }

    private List<String> concatenation(Expression at, InvokeDynamicInstruction site, @Nullable Expression caller) {
        String[] between = site.bootstrapArgs().getFirst().toString().split(ARGUMENT, -1);
        List<String> texts = List.of(between[0]);
        for (int i = 1; i < between.length; i++) {
            String after = between[i];
            texts = pairs(
                    texts, of(at.argument(site.typeSymbol(), i - 1), caller), (start, value) -> start + value + after);
        }
        return texts;
    }

    private static String join(String folder, String name) {
        return folder.isEmpty() || name.isEmpty() ? folder + name : folder + "/" + name;
    }

    private static List<String> pairs(List<String> firsts, List<String> seconds, BinaryOperator<String> combine) {
        return limited(firsts.stream().flatMap(first -> seconds.stream().map(second -> combine.apply(first, second))));
    }

    private static List<String> limited(Stream<String> values) {
        return values.distinct()
                .limit(MAX_VALUES)
                .filter(value -> value.length() <= MAX_CHARS)
                .toList();
    }
}
