package io.mobula.bytecode;

import io.mobula.api.spi.ClassFiles;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the constants that each process must compute for itself. An environment variable travels only with the user's
 * consent, and the program's operating system would select the wrong native code.
 */
final class MachineReads {
    private static final Set<String> PROPERTIES = Set.of("os.name", "os.arch");

    private final ProgramClasses classes;
    private final Set<String> seen = new HashSet<>();
    private final Set<String> texts = new HashSet<>();
    private boolean readsVariables;

    private MachineReads(ProgramClasses classes) {
        this.classes = classes;
    }

    /** Whether the code that initialises this field reads such a property, or a variable that this process has. */
    static boolean exist(ClassModel type, String field, ProgramClasses classes) {
        var finder = new MachineReads(classes);
        finder.readInitialiser(type, field);
        return finder.texts.stream()
                .anyMatch(text -> PROPERTIES.contains(text)
                        || (finder.readsVariables && System.getenv().containsKey(text)));
    }

    private void readInitialiser(ClassModel type, String field) {
        if (seen.add(type.thisClass().asInternalName() + "." + field))
            ReachedStatics.statementsFor(type, field).forEach(this::read);
    }

    private void read(Iterable<? extends CodeElement> code) {
        for (CodeElement element : code) {
            if (element instanceof ConstantInstruction constant && constant.constantValue() instanceof String text)
                texts.add(text);
            else if (element instanceof FieldInstruction access && access.opcode() == Opcode.GETSTATIC)
                for (ClassModel type : classes.withSupertypes(access.owner().asInternalName()))
                    readInitialiser(type, access.name().stringValue());
            else if (element instanceof InvokeInstruction call) follow(call);
        }
    }

    private void follow(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        String descriptor = call.type().stringValue();
        readsVariables |= name.equals("getenv");
        if (!seen.add(owner + "." + name + descriptor)) return;
        for (ClassModel type : classes.withSupertypes(owner))
            ClassFiles.method(type, name, descriptor).flatMap(MethodModel::code).ifPresent(this::read);
    }
}
