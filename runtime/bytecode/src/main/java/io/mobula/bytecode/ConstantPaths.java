package io.mobula.bytecode;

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
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Computes the texts and paths that code builds from constants, such as {@code FOLDER.resolve("train.csv")}. It follows
 * them through variables, fields, parameters and results. A value with an unknown part is left out.
 *
 * <p>Methods with the same name and descriptor count as one, which covers overriding. Confined to one thread.
 */
final class ConstantPaths {
    private static final int MAX_VALUES = 200;

    /** Marks an argument in a recipe of {@link java.lang.invoke.StringConcatFactory}. */
    private static final String ARGUMENT = "\u0001";

    /** The operand of an instruction. It is searched for only if a path depends on it. */
    private record Source(Expression user, int slotsAbove) {}

    private final ProgramClasses classes;
    /** The values that each field, parameter and result gets. */
    private final Map<String, List<Source>> sources = new HashMap<>();

    private final Map<Expression, List<String>> known = new HashMap<>();

    ConstantPaths(ProgramClasses classes, List<Expression> code) {
        this.classes = classes;
        code.forEach(this::addSources);
    }

    private void addSources(Expression at) {
        switch (at.instruction()) {
            case FieldInstruction field
            when field.opcode() == Opcode.PUTSTATIC || field.opcode() == Opcode.PUTFIELD -> add(name(field), at, 0);
            case ReturnInstruction exit when exit.opcode() == Opcode.ARETURN -> add(at.method(), at, 0);
            case InvokeInstruction call
            when isOwn(call) ->
                addArguments(at, name(call), call.typeSymbol(), call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction site -> {
                for (ConstantDesc argument : site.bootstrapArgs())
                    if (argument instanceof DirectMethodHandleDesc lambda)
                        addArguments(at, lambda.methodName() + lambda.lookupDescriptor(), site.typeSymbol(), 0);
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

    private static String name(FieldInstruction field) {
        return field.owner().asInternalName() + "." + field.name();
    }

    private static String name(InvokeInstruction call) {
        return call.name().stringValue() + call.type();
    }

    private static String parameter(String method, int slot) {
        return method + " " + slot;
    }

    /** The values that any of the expressions may have. */
    List<String> of(List<Expression> alternatives) {
        var values = new ArrayList<String>();
        for (Expression each : alternatives) {
            // The empty list ends a cycle.
            if (known.putIfAbsent(each, List.of()) == null) known.put(each, compute(each));
            values.addAll(Objects.requireNonNull(known.get(each)));
        }
        return limited(values.stream());
    }

    private List<String> in(String place) {
        return of(sources.getOrDefault(place, List.of()).stream()
                .flatMap(source -> source.user.operand(source.slotsAbove).stream())
                .toList());
    }

    private List<String> compute(Expression at) {
        return switch (at.instruction()) {
            case ConstantInstruction constant when constant.constantValue() instanceof String text -> List.of(text);
            case FieldInstruction field -> in(name(field));
            case LoadInstruction load ->
                limited(Stream.concat(
                        of(at.assignedTo(load.slot())).stream(), in(parameter(at.method(), load.slot())).stream()));
            case InvokeInstruction call -> isOwn(call) ? in(name(call)) : result(at, call);
            case InvokeDynamicInstruction site
            when site.name().equalsString("makeConcatWithConstants") -> concatenation(at, site);
            // The array with the further arguments of Path.of counts as their joined path.
            case NewReferenceArrayInstruction _ -> List.of("");
            case ArrayStoreInstruction _ -> pairs(of(at.operand(3)), of(at.operand(0)), ConstantPaths::join);
            default -> List.of();
        };
    }

    private List<String> result(Expression at, InvokeInstruction call) {
        int count = call.typeSymbol().parameterCount();
        String owner = call.owner().asInternalName();
        return switch (owner.substring(owner.lastIndexOf('/') + 1) + "." + call.name() + "/" + count) {
            case "Path.of/2", "Paths.get/2", "File.<init>/2" ->
                pairs(of(at.operand(1)), of(at.operand(0)), ConstantPaths::join);
            case "Path.resolve/1" ->
                pairs(
                        of(at.operand(1)),
                        of(at.operand(0)),
                        (folder, name) -> name.startsWith("/") ? name : join(folder, name));
            case "File.<init>/1",
                    "File.toPath/0",
                    "File.getPath/0",
                    "Path.toFile/0",
                    "Path.toString/0",
                    "Path.toAbsolutePath/0",
                    "Path.normalize/0",
                    "String.valueOf/1" -> of(at.operand(0));
            case "System.getProperty/1" ->
                limited(of(at.operand(0)).stream()
                        .map(System.getProperties()::getProperty)
                        .filter(Objects::nonNull));
            case "System.getProperty/2" ->
                pairs(of(at.operand(1)), of(at.operand(0)), System.getProperties()::getProperty);
            case "System.getenv/1" ->
                limited(of(at.operand(0)).stream().map(System::getenv).filter(Objects::nonNull));
            default -> List.of();
        };
    }

    private List<String> concatenation(Expression at, InvokeDynamicInstruction site) {
        String[] between = site.bootstrapArgs().getFirst().toString().split(ARGUMENT, -1);
        List<String> texts = List.of(between[0]);
        for (int i = 1; i < between.length; i++) {
            String after = between[i];
            texts = pairs(texts, of(at.argument(site.typeSymbol(), i - 1)), (start, value) -> start + value + after);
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
        return values.distinct().limit(MAX_VALUES).toList();
    }
}
