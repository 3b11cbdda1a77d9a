package io.mobula.code;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Extracts one method of a class file into a class of its own, together with the static methods and lambdas that it
 * needs.
 *
 * <p>All methods become static; an instance method gets its object as first parameter. References to fields,
 * constructors and other classes stay as they are, and the class loader that defines the part resolves them.
 */
final class ClassPart {
    private static final String LAMBDA = "lambda$";

    private final ClassModel whole;
    private final ClassDesc owner;
    private final ClassDesc part;
    private final Map<String, MethodModel> moved = new LinkedHashMap<>();

    private ClassPart(ClassModel whole, ClassDesc part) {
        this.whole = whole;
        this.owner = whole.thisClass().asSymbol();
        this.part = part;
    }

    /**
     * Returns the new class file. Empty if the class has no such method with code.
     *
     * @param name the name of the new class
     */
    static Optional<byte[]> of(ClassFile context, byte[] file, String name, String method, String descriptor) {
        ClassModel whole = context.parse(file);
        var part = new ClassPart(whole, ClassDesc.of(name));
        Optional<MethodModel> root = part.find(method, descriptor);
        root.ifPresent(part::move);
        return root.map(_ -> part.write(context));
    }

    /** Whether the part of a method would use the ordinal of an enum, as a switch does, or a local or anonymous class. */
    static boolean usesNumbersOfItsBuild(byte[] file, String method) {
        ClassModel whole = ClassFile.of().parse(file);
        var part = new ClassPart(whole, whole.thisClass().asSymbol());
        for (MethodModel each : whole.methods())
            if (each.methodName().equalsString(method)
                    && each.code().isPresent()
                    && (isStatic(each) || isLambda(method))) part.move(each);
        return part.moved.values().stream()
                .flatMap(each -> each.code().orElseThrow().elementStream())
                .anyMatch(element -> element instanceof InvokeInstruction call
                        && (call.name().equalsString("ordinal")
                                || call.owner().asInternalName().matches(".*\\$\\d.*")));
    }

    static boolean isLambda(String method) {
        return method.startsWith(LAMBDA);
    }

    private Optional<MethodModel> find(String name, String descriptor) {
        return whole.methods().stream()
                .filter(method -> method.methodName().equalsString(name)
                        && method.methodType().equalsString(descriptor)
                        && method.code().isPresent())
                .findFirst();
    }

    private void move(MethodModel method) {
        if (moved.putIfAbsent(key(method.methodName().stringValue(), method.methodTypeSymbol()), method) != null)
            return;
        boolean bridge = method.flags().has(AccessFlag.BRIDGE);
        for (CodeElement element : method.code().orElseThrow()) {
            if (element instanceof InvokeInstruction call) {
                follow(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol(), bridge);
            } else if (element instanceof InvokeDynamicInstruction site) {
                for (ConstantDesc argument : site.bootstrapArgs())
                    if (argument instanceof DirectMethodHandleDesc handle && isMethod(handle))
                        follow(handle.owner(), handle.methodName(), type(handle), false);
            }
        }
    }

    /** @param any whether instance methods are included: a bridge method needs the method that it calls */
    private void follow(ClassDesc of, String name, MethodTypeDesc type, boolean any) {
        if (!of.equals(owner)) return;
        find(name, type.descriptorString())
                .filter(method -> any || isStatic(method) || isLambda(name))
                .ifPresent(this::move);
    }

    private static String key(String name, MethodTypeDesc type) {
        return name + type.descriptorString();
    }

    /** Whether the handle refers to a method. Handles of fields appear in the generated methods of records. */
    private static boolean isMethod(DirectMethodHandleDesc handle) {
        return handle.lookupDescriptor().startsWith("(");
    }

    private static MethodTypeDesc type(DirectMethodHandleDesc handle) {
        return MethodTypeDesc.ofDescriptor(handle.lookupDescriptor());
    }

    private static boolean isStatic(MethodModel method) {
        return method.flags().has(AccessFlag.STATIC);
    }

    private MethodTypeDesc staticType(MethodModel method) {
        MethodTypeDesc type = method.methodTypeSymbol();
        return isStatic(method) ? type : type.insertParameterTypes(0, owner);
    }

    private byte[] write(ClassFile context) {
        return context.build(part, file -> {
            file.withVersion(whole.majorVersion(), whole.minorVersion());
            file.withFlags(AccessFlag.FINAL, AccessFlag.SUPER, AccessFlag.SYNTHETIC);
            for (MethodModel method : moved.values()) {
                CodeModel code = method.code().orElseThrow();
                file.withMethodBody(
                        method.methodName().stringValue(),
                        staticType(method),
                        ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                        body -> {
                            code.forEach(element -> write(body, element));
                            StackMaps.copy(code, body);
                        });
            }
        });
    }

    private void write(CodeBuilder body, CodeElement element) {
        switch (element) {
            case InvokeInstruction call -> {
                MethodModel target = target(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol());
                if (target == null) body.with(call);
                else body.invokestatic(part, call.name().stringValue(), staticType(target));
            }
            case InvokeDynamicInstruction site ->
                body.invokedynamic(DynamicCallSiteDesc.of(
                        site.bootstrapMethod(),
                        site.name().stringValue(),
                        site.typeSymbol(),
                        site.bootstrapArgs().stream().map(this::here).toArray(ConstantDesc[]::new)));
            default -> body.with(element);
        }
    }

    private @Nullable MethodModel target(ClassDesc of, String name, MethodTypeDesc type) {
        return of.equals(owner) ? moved.get(key(name, type)) : null;
    }

    private ConstantDesc here(ConstantDesc argument) {
        if (!(argument instanceof DirectMethodHandleDesc handle) || !isMethod(handle)) return argument;
        MethodModel target = target(handle.owner(), handle.methodName(), type(handle));
        if (target == null) return argument;
        return MethodHandleDesc.ofMethod(
                DirectMethodHandleDesc.Kind.STATIC, part, handle.methodName(), staticType(target));
    }
}
