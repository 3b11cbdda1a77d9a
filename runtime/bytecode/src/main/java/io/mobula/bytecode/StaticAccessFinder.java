package io.mobula.bytecode;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.bytecode.StaticAccess.Field;
import io.mobula.bytecode.StaticAccess.Kind;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the accesses to static fields in one method. It tells a read of a field from a change of the object in the
 * field, for example {@code MAP.put(key, value)}.
 *
 * <p>To do so it simulates the operand stack and the local variables, and remembers which values came from a static
 * field. It reads the code once, from start to end. Where several branches meet, it uses the values of
 * the branch that came first.
 */
final class StaticAccessFinder {
    /** Decides whether a method changes the object that it is called on. */
    @FunctionalInterface
    interface Mutators {
        boolean changes(InvokeInstruction call);
    }

    /**
     * A value on the simulated stack.
     *
     * @param origin the static field that it came from, if any
     * @param wide whether it is a long or a double, which takes two slots
     */
    private record Value(@Nullable Field origin, boolean wide) {
        static final Value PLAIN = new Value(null, false);

        static Value of(TypeKind kind) {
            return kind.slotSize() == 2 ? new Value(null, true) : PLAIN;
        }
    }

    private final String method;
    private final Mutators mutators;
    private final Consumer<StaticAccess> found;
    private final Map<Label, List<Value>> atLabels = new HashMap<>();
    private final Map<Integer, Value> locals = new HashMap<>();
    private List<Value> stack = new ArrayList<>();
    private boolean reachable = true;
    private int line;

    StaticAccessFinder(String method, Mutators mutators, Consumer<StaticAccess> found) {
        this.method = method;
        this.mutators = mutators;
        this.found = found;
    }

    void read(Iterable<CodeElement> code) {
        for (CodeElement element : code) {
            switch (element) {
                case LineNumber number -> line = number.line();
                case LabelTarget target -> arrive(target.label());
                case Instruction instruction -> step(instruction);
                default -> {}
            }
        }
    }

    private void arrive(Label label) {
        List<Value> known = atLabels.get(label);
        if (!reachable) stack = known == null ? new ArrayList<>() : new ArrayList<>(known);
        reachable = true;
    }

    private void step(Instruction instruction) {
        switch (instruction) {
            case FieldInstruction field -> field(field);
            case InvokeInstruction call -> call(call);
            case InvokeDynamicInstruction site -> dynamic(site);
            case ArrayStoreInstruction _ -> {
                pop(2);
                tell(pop(), Kind.CHANGES);
            }
            case ArrayLoadInstruction load -> {
                pop();
                push(new Value(pop().origin, load.typeKind().slotSize() == 2));
            }
            case LoadInstruction load -> push(local(load));
            case StoreInstruction store -> locals.put(store.slot(), pop());
            case ConstantInstruction constant -> push(Value.of(constant.typeKind()));
            case ConvertInstruction convert -> {
                pop();
                push(Value.of(convert.toType()));
            }
            case OperatorInstruction operator -> operator(operator);
            case StackInstruction shuffle -> shuffle(shuffle.opcode());
            case BranchInstruction branch -> branch(branch);
            case TableSwitchInstruction table -> {
                pop();
                remember(table.defaultTarget());
                table.cases().forEach(each -> remember(each.target()));
                reachable = false;
            }
            case LookupSwitchInstruction lookup -> {
                pop();
                remember(lookup.defaultTarget());
                lookup.cases().forEach(each -> remember(each.target()));
                reachable = false;
            }
            case ReturnInstruction _, ThrowInstruction _ -> reachable = false;
            case NewObjectInstruction _ -> push(Value.PLAIN);
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> replace(1);
            case NewMultiArrayInstruction many -> replace(many.dimensions());
            case TypeCheckInstruction check -> {
                if (check.opcode() == Opcode.INSTANCEOF) replace(1);
            }
            case MonitorInstruction _ -> pop();
            default -> {}
        }
    }

    private Value local(LoadInstruction load) {
        if (load.typeKind() != TypeKind.REFERENCE) return Value.of(load.typeKind());
        return locals.getOrDefault(load.slot(), Value.PLAIN);
    }

    private void field(FieldInstruction field) {
        TypeKind kind = TypeKind.from(field.typeSymbol());
        var origin = new Field(field.owner().asInternalName(), field.name().stringValue());
        switch (field.opcode()) {
            case GETSTATIC -> {
                var value = new Value(origin, kind.slotSize() == 2);
                tell(value, Kind.READS);
                push(value);
            }
            case PUTSTATIC -> {
                pop();
                tell(new Value(origin, false), Kind.ASSIGNS);
            }
            case GETFIELD -> push(new Value(pop().origin, kind.slotSize() == 2));
            default -> {
                pop();
                tell(pop(), Kind.CHANGES);
            }
        }
    }

    private void call(InvokeInstruction call) {
        MethodTypeDesc type = call.typeSymbol();
        OptionalInt changed = ChangedArguments.indexIn(call);
        for (int index = type.parameterCount() - 1; index >= 0; index--) {
            Value argument = pop();
            if (changed.equals(OptionalInt.of(index))) tell(argument, Kind.CHANGES);
        }
        Field of = null;
        if (call.opcode() != Opcode.INVOKESTATIC) {
            Value receiver = pop();
            if (RandomCalls.draws(call)) tell(receiver, Kind.DRAWS);
            else if (mutators.changes(call)) tell(receiver, Kind.CHANGES);
            // MAP.get(key).add(value) changes what MAP holds.
            if (call.name().equalsString("get")) of = receiver.origin;
        }
        answer(type, of);
    }

    private void dynamic(InvokeDynamicInstruction site) {
        MethodTypeDesc type = site.typeSymbol();
        pop(type.parameterCount());
        answer(type, null);
    }

    private void answer(MethodTypeDesc type, @Nullable Field of) {
        if (!type.returnType().equals(ConstantDescs.CD_void))
            push(new Value(of, TypeKind.from(type.returnType()).slotSize() == 2));
    }

    private void operator(OperatorInstruction operator) {
        boolean unary = operator.opcode() == Opcode.ARRAYLENGTH
                || operator.opcode().name().endsWith("NEG");
        pop(unary ? 1 : 2);
        push(Value.of(operator.typeKind()));
    }

    private void branch(BranchInstruction branch) {
        String name = branch.opcode().name();
        if (name.startsWith("IF_")) pop(2);
        else if (name.startsWith("IF")) pop();
        remember(branch.target());
        if (name.startsWith("GOTO")) reachable = false;
    }

    private void remember(Label target) {
        atLabels.putIfAbsent(target, List.copyOf(stack));
    }

    private void shuffle(Opcode opcode) {
        Value top = pop();
        switch (opcode) {
            case POP -> {}
            case POP2 -> {
                if (!top.wide) pop();
            }
            case DUP -> push(top, top);
            case SWAP -> push(top, pop());
            case DUP_X1 -> push(top, pop(), top);
            case DUP_X2 -> {
                Value second = pop();
                if (second.wide) push(top, second, top);
                else push(top, pop(), second, top);
            }
            default -> twice(opcode, top);
        }
    }

    /** Simulates the variants of {@code dup2}, which copy two values or one wide value. */
    private void twice(Opcode opcode, Value top) {
        Value[] upper = top.wide ? new Value[] {top} : new Value[] {pop(), top};
        List<Value> beneath = new ArrayList<>();
        int slots = opcode == Opcode.DUP2_X1 ? 1 : opcode == Opcode.DUP2_X2 ? 2 : 0;
        while (slots > 0) {
            Value next = pop();
            beneath.addFirst(next);
            slots -= next.wide ? 2 : 1;
        }
        push(upper);
        stack.addAll(beneath);
        push(upper);
    }

    private void replace(int count) {
        pop(count);
        push(Value.PLAIN);
    }

    private void push(Value... values) {
        stack.addAll(List.of(values));
    }

    @CanIgnoreReturnValue
    private Value pop() {
        return stack.isEmpty() ? Value.PLAIN : stack.removeLast();
    }

    private void pop(int count) {
        for (int i = 0; i < count; i++) pop();
    }

    private void tell(Value value, Kind kind) {
        if (value.origin != null) found.accept(StaticAccess.of(value.origin, kind, method, line));
    }
}
