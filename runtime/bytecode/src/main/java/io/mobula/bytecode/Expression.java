package io.mobula.bytecode;

import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An instruction of a method, with the ways back to the instructions that have computed its operands. */
final class Expression {
    private final Instructions code;
    private final List<Expression> all;
    private final int index;
    private final int depthAfter;
    /** The last instructions of the other branches that end where this one does. */
    private final List<Expression> otherBranches = new ArrayList<>();
    /** Only for a store; computed at the first use. */
    private @Nullable BitSet readers;

    private Expression(Instructions code, List<Expression> all, int depthAfter) {
        this.code = code;
        this.all = all;
        this.index = all.size();
        this.depthAfter = depthAfter;
    }

    /** One for each instruction, in their order. */
    static List<Expression> allOf(Instructions code) {
        var all = new ArrayList<Expression>();
        for (int depth : code.depths()) all.add(new Expression(code, all, depth));
        for (int i = 1; i < all.size(); i++)
            if (code.at(i) instanceof BranchInstruction jump && jump.opcode() == Opcode.GOTO) {
                int last = code.index(jump.target()) - 1;
                if (last > i) all.get(last).otherBranches.add(all.get(i - 1));
            }
        return all;
    }

    Instruction instruction() {
        return code.at(index);
    }

    MethodModel method() {
        return code.method();
    }

    /** The operand that lies beneath this many slots: one expression, or one for each branch of a conditional. */
    List<Expression> operand(int slotsAbove) {
        int depth = depthAfter - StackEffect.of(instruction()) - slotsAbove;
        for (Expression before : all.subList(0, index).reversed())
            if (before.depthAfter == depth
                    && Instructions.targets(before.instruction()).isEmpty()
                    && !(before.instruction() instanceof IncrementInstruction)) return before.withOtherBranches();
        return List.of();
    }

    /** An argument of this call, which has the given type. */
    List<Expression> argument(MethodTypeDesc type, int position) {
        return operand(StackEffect.parameterSlots(type.dropParameterTypes(0, position + 1)));
    }

    private List<Expression> withOtherBranches() {
        var branches = new ArrayList<>(List.of(this));
        branches.addAll(otherBranches);
        return branches;
    }

    /** The assigned values that a local variable may have when this instruction reads it. */
    List<Expression> assignedTo(int slot) {
        var values = new ArrayList<Expression>();
        for (Expression each : all)
            if (each.instruction() instanceof StoreInstruction store
                    && store.slot() == slot
                    && each.readers(slot).get(index)) values.addAll(each.operand(0));
        return values;
    }

    private BitSet readers(int slot) {
        if (readers == null) readers = code.readers(slot, index + 1);
        return readers;
    }
}
