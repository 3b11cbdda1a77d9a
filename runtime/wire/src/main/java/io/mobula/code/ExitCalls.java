package io.mobula.code;

import io.mobula.api.spi.SystemResources;
import io.mobula.api.spi.system.Exits;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;

/**
 * Replaces calls in a class file that would end the process, including method references. The new calls throw an
 * exception instead. The same pass leads calls to {@link SystemResources}.
 *
 * <p>Cost: a class that names none of these methods is only searched for their names.
 */
final class ExitCalls {
    private static final ClassDesc EXITS = ClassDesc.of(Exits.class.getName());
    private static final ClassDesc SYSTEM = ClassDesc.of("java.lang.System");
    private static final ClassDesc RUNTIME = ClassDesc.of("java.lang.Runtime");
    private static final MethodTypeDesc STATUS = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
    private static final MethodTypeDesc RUNTIME_AND_STATUS =
            MethodTypeDesc.of(ConstantDescs.CD_void, RUNTIME, ConstantDescs.CD_int);
    private static final String REFUSE = "refuse";
    private static final ClassDesc RESOURCES = ClassDesc.of(SystemResources.class.getName());
    private static final Set<String> NAMES =
            Set.of("exit", "halt", "getSystemResource", "getSystemResources", "getSystemResourceAsStream");

    private ExitCalls() {}

    /**
     * Returns the class file with each call of {@code exit} or {@code halt} replaced by one that throws. Returns the
     * same array if the class has no such call, or if this JVM cannot read the file.
     *
     * <p>Loads no other classes, because optional libraries may be missing.
     */
    static byte[] refused(byte[] file) {
        try {
            if (!PoolTexts.has(file, NAMES)) return file;
            // StackMaps keeps the compiler's stack maps
            ClassFile context = ClassFile.of(StackMapsOption.DROP_STACK_MAPS);
            return context.transformClass(context.parse(file), ExitCalls::member);
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            return file; // the JVM reports the error with a better message
        }
    }

    private static void member(ClassBuilder type, ClassElement member) {
        if (member instanceof MethodModel method && method.code().isPresent())
            type.transformMethod(method, ExitCalls::part);
        else type.with(member);
    }

    private static void part(MethodBuilder method, MethodElement part) {
        if (part instanceof CodeModel code) method.transformCode(code, StackMaps.kept(code, ExitCalls::write));
        else method.with(part);
    }

    private static boolean exits(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                exits(
                        call.owner().asSymbol(),
                        call.name().stringValue(),
                        call.type().stringValue());
            case InvokeDynamicInstruction site -> site.bootstrapArgs().stream().anyMatch(ExitCalls::exits);
            default -> false;
        };
    }

    private static boolean exits(ConstantDesc argument) {
        return argument instanceof DirectMethodHandleDesc method
                && exits(method.owner(), method.methodName(), method.lookupDescriptor());
    }

    /** @param descriptor of a method or, in the generated methods of a record, of a field */
    private static boolean exits(ClassDesc owner, String name, String descriptor) {
        if (!descriptor.equals(STATUS.descriptorString())) return false;
        return owner.equals(SYSTEM) ? name.equals("exit") : owner.equals(RUNTIME) && isExitOrHalt(name);
    }

    private static boolean isExitOrHalt(String name) {
        return name.equals("exit") || name.equals("halt");
    }

    private static void write(CodeBuilder code, CodeElement element) {
        if (!exits(element)) {
            if (element instanceof InvokeInstruction call && readsSystemResource(call))
                code.invokestatic(RESOURCES, call.name().stringValue(), call.typeSymbol());
            else code.with(element);
            return;
        }
        switch (element) {
            case InvokeInstruction call ->
                code.invokestatic(EXITS, REFUSE, refusal(call.owner().asSymbol()));
            case InvokeDynamicInstruction site ->
                code.invokedynamic(DynamicCallSiteDesc.of(
                        site.bootstrapMethod(),
                        site.name().stringValue(),
                        site.typeSymbol(),
                        site.bootstrapArgs().stream().map(ExitCalls::refusing).toArray(ConstantDesc[]::new)));
            default -> throw new IllegalStateException("no call: " + element);
        }
    }

    private static ConstantDesc refusing(ConstantDesc argument) {
        if (!exits(argument) || !(argument instanceof DirectMethodHandleDesc method)) return argument;
        return MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC, EXITS, REFUSE, refusal(method.owner()));
    }

    private static MethodTypeDesc refusal(ClassDesc owner) {
        return owner.equals(SYSTEM) ? STATUS : RUNTIME_AND_STATUS;
    }

    private static boolean readsSystemResource(InvokeInstruction call) {
        return call.owner().name().equalsString("java/lang/ClassLoader")
                && call.name().stringValue().startsWith("getSystemResource");
    }
}
