package io.mobula.api.spi;

import io.mobula.api.Action;
import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorFactory;
import io.mobula.api.ActorStream;
import io.mobula.api.Fn;
import io.mobula.api.StreamTask;
import io.mobula.api.Task;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Splits records and enum constants that are bodies. The captured value is the object itself, the held values are the
 * components of the record. A {@linkplain KotlinLambdas class that Kotlin has made for a lambda} counts as a record.
 */
final class ValueClass implements BodyClass {
    private static final List<Class<?>> FUNCTION_TYPES = List.of(
            Task.class,
            Action.class,
            Fn.class,
            StreamTask.class,
            ActorCall.class,
            ActorAction.class,
            ActorStream.class,
            ActorFactory.class);

    private final ResolvedCode resolved;
    private final Class<?> functionType;
    private final MethodHandle[] components;
    /** The record's constructor, as a handle of type {@code (Object[]) -> Object}. Null for an enum. */
    private final @Nullable MethodHandle constructor;

    final boolean isLambda;
    final String taskName;

    private ValueClass(
            ResolvedCode resolved,
            Class<?> functionType,
            MethodHandle[] components,
            @Nullable MethodHandle constructor) {
        this.resolved = resolved;
        this.functionType = functionType;
        this.components = components;
        this.constructor = constructor;
        this.isLambda = constructor != null && !resolved.owner.isRecord();
        this.taskName = isLambda ? "lambda in " + KotlinLambdas.place(resolved.owner) : resolved.code.taskName();
    }

    static boolean isBody(Object value) {
        if (!(value instanceof Record || value instanceof Enum<?>)) return KotlinLambdas.isClass(value.getClass());
        return switch (value) {
            case Task<?> _, Action _, Fn<?, ?> _, StreamTask<?> _ -> true;
            case ActorCall<?, ?> _, ActorAction<?> _, ActorStream<?, ?> _, ActorFactory<?> _ -> true;
            default -> false;
        };
    }

    static ValueClass of(Class<?> type) {
        Class<?> functionType = functionType(type);
        try {
            ResolvedCode resolved = ResolvedCode.load(code(type, functionType), type.getClassLoader());
            if (Enum.class.isAssignableFrom(type))
                return new ValueClass(resolved, functionType, new MethodHandle[0], null);
            if (!type.isRecord()) return ofKotlinLambda(resolved, functionType);
            RecordComponent[] parts = type.getRecordComponents();
            Class<?>[] types = new Class<?>[parts.length];
            var getters = new MethodHandle[parts.length];
            for (int i = 0; i < parts.length; i++) {
                types[i] = parts[i].getType();
                getters[i] = UserCode.getter(parts[i].getAccessor());
            }
            return new ValueClass(
                    resolved, functionType, getters, UserCode.constructor(type.getDeclaredConstructor(types)));
        } catch (ReflectiveOperationException | InaccessibleObjectException closed) {
            throw BodyErrors.packageClosed(type, closed);
        }
    }

    private static ValueClass ofKotlinLambda(ResolvedCode resolved, Class<?> functionType)
            throws ReflectiveOperationException {
        List<Field> fields = KotlinLambdas.capturedFields(resolved.owner);
        Class<?>[] types = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
        var getters = new MethodHandle[types.length];
        for (int i = 0; i < types.length; i++)
            getters[i] = UserCode.field(resolved.owner, fields.get(i).getName(), types[i]);
        return new ValueClass(
                resolved, functionType, getters, UserCode.constructor(resolved.owner.getDeclaredConstructor(types)));
    }

    /**
     * The functional interface that the class implements. Throws {@link CaptureException} if it implements none, or
     * more than one, because then it is not clear which method to run.
     */
    private static Class<?> functionType(Class<?> type) {
        if (KotlinLambdas.isClass(type)) return type.getInterfaces()[0];
        List<Class<?>> functionTypes = FUNCTION_TYPES.stream()
                .filter(functionType -> functionType.isAssignableFrom(type))
                .toList();
        return switch (functionTypes.size()) {
            case 0 -> throw BodyErrors.notABody(type);
            case 1 -> functionTypes.getFirst();
            default -> throw BodyErrors.twoBodies(type, functionTypes);
        };
    }

    private static BodyCode code(Class<?> type, Class<?> functionType) {
        for (Method method : functionType.getMethods()) {
            if (!Modifier.isAbstract(method.getModifiers())) continue;
            String erased = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                    .toMethodDescriptorString();
            return new BodyCode(
                    type.getName().replace('.', '/'), method.getName(), erased, MethodHandleInfo.REF_invokeVirtual);
        }
        throw new IllegalStateException(functionType + " is not a functional interface");
    }

    @Override
    public Body take(Serializable body) {
        return new Body(resolved, this, new Object[] {body});
    }

    @Override
    public Class<?> functionType(Serializable body) {
        return functionType;
    }

    BodyCode code() {
        return resolved.code;
    }

    /**
     * The return type that the user declared. The method that runs may be a bridge method of the compiler, which
     * returns {@code Object}.
     */
    Class<?> returnType() {
        Class<?> narrowest = Object.class;
        for (Method method : resolved.owner.getDeclaredMethods()) {
            boolean written = !method.isBridge() && method.getName().equals(resolved.code.name());
            if (written && narrowest.isAssignableFrom(method.getReturnType())) narrowest = method.getReturnType();
        }
        return narrowest;
    }

    @Nullable
    Object[] held(Object body) {
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) values[i] = UserCode.read(components[i], body);
        return values;
    }

    /** Creates the record with replaced components. An enum constant has none and stays the same. */
    Body map(Object body, UnaryOperator<@Nullable Object> translate) {
        if (constructor == null) return take((Serializable) body);
        @Nullable Object[] next = held(body);
        for (int i = 0; i < next.length; i++) next[i] = translate.apply(next[i]);
        try {
            Object made = (Object) constructor.invokeExact(next);
            return take((Serializable) made);
        } catch (Throwable t) {
            throw new IllegalStateException(
                    body.getClass().getName()
                            + " could not be created again from its own components: its constructor threw " + t,
                    t);
        }
    }
}
