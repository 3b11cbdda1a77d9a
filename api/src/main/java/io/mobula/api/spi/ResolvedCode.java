package io.mobula.api.spi;

import io.mobula.api.Ref;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The method of a body as one class loader defines it: a handle that runs it, and facts from its class file. All bodies
 * with the same code share it. It is kept with the class that declares the method.
 */
final class ResolvedCode {
    private static final MethodHandle[] NONE = {};

    private static final ClassValue<Map<BodyCode, ResolvedCode>> BY_OWNER = new ClassValue<>() {
        @Override
        protected Map<BodyCode, ResolvedCode> computeValue(Class<?> owner) {
            return new ConcurrentHashMap<>();
        }
    };

    final BodyCode code;
    final Class<?> owner;
    private final MethodHandle invoker;
    /** Getters for the fields of a captured {@code this} that hold refs and that the body reads. */
    private final MethodHandle[] refFields;

    private volatile @Nullable BodyFacts facts;
    private volatile @Nullable Class<?> returnType;
    private volatile @Nullable Long reachedHash;
    private volatile @Nullable Long lambdaHash;
    private volatile @Nullable SetUse setUse;
    private volatile @Nullable List<StaticState.Use> statics;
    private final Map<List<String>, Long> overridesHashes = new ConcurrentHashMap<>(0);
    private final Map<Class<?>, OptionalLong> actorHashes = new ConcurrentHashMap<>(0);

    private ResolvedCode(BodyCode code, Class<?> owner) throws ReflectiveOperationException {
        this.code = code;
        this.owner = owner;
        this.invoker = UserCode.find(owner, code);
        boolean capturesThis = code.kind() != MethodHandleInfo.REF_invokeStatic && BodyFacts.isLambda(code);
        this.refFields = capturesThis ? refFields() : NONE;
    }

    /**
     * Finds the method. Loads its class without initialising it. Throws {@link CodeException} if the loader does not
     * have the method.
     */
    static ResolvedCode of(BodyCode code, ClassLoader loader) {
        try {
            return load(code, loader);
        } catch (UnsupportedClassVersionError e) {
            throw new CodeException(
                    ErrorCode.CLASS_TOO_NEW,
                    "%s cannot run on Java %s: %s. Compile it for this Java, or start the node with a newer one"
                            .formatted(code, Runtime.version().feature(), e.getMessage()),
                    e);
        } catch (ClassNotFoundException | NoClassDefFoundError | TypeNotPresentException e) {
            throw new CodeException(
                    ErrorCode.CLASS_NOT_SHIPPED,
                    "%s cannot run: class %s was not found. Put it on the class path of the program that submits"
                            .formatted(code, e.getMessage()),
                    e);
        } catch (ReflectiveOperationException e) {
            throw new CodeException(
                    ErrorCode.CLASS_NOT_SHIPPED,
                    "%s cannot run: another build of the class is loaded here (%s). Ship the build that submits"
                            .formatted(code, e.getMessage()),
                    e);
        }
    }

    /**
     * Like {@link #of}, but throws the original exception. A closed package causes a {@code NoSuchMethodException} or
     * an {@code IllegalAccessException}.
     */
    static ResolvedCode load(BodyCode code, @Nullable ClassLoader loader) throws ReflectiveOperationException {
        Class<?> owner = Class.forName(code.ownerName(), false, loader);
        Map<BodyCode, ResolvedCode> known = BY_OWNER.get(owner);
        ResolvedCode resolved = known.get(code);
        if (resolved != null) return resolved;
        ResolvedCode found = new ResolvedCode(code, owner);
        ResolvedCode first = known.putIfAbsent(code, found);
        return first == null ? found : first;
    }

    @Nullable
    Object invoke(@Nullable Object[] values) throws Throwable {
        return (@Nullable Object) invoker.invokeExact(values);
    }

    Class<?> returnType() {
        Class<?> known = returnType;
        if (known != null) return known;
        Class<?> found = MethodType.fromMethodDescriptorString(code.descriptor(), owner.getClassLoader())
                .returnType();
        returnType = found;
        return found;
    }

    void refsOfThis(@Nullable Object[] captured, Consumer<? super Ref<?>> each) {
        for (MethodHandle getter : refFields) {
            Object self =
                    Objects.requireNonNull(captured[0]); // refFields is empty unless the first captured value is `this`
            if (UserCode.read(getter, self) instanceof Ref<?> ref) each.accept(ref);
        }
    }

    /** The {@link CodeHash} without held bodies. */
    long reachedHash() {
        Long known = reachedHash;
        if (known != null) return known;
        long found = InstalledAnalysis.get().hash(owner, code);
        if (!ClassFiles.ofJShell(code.owner())) reachedHash = found; // jshell changes the code of loaded classes
        return found;
    }

    long lambdaHash() {
        Long known = lambdaHash;
        if (known != null) return known;
        long found = InstalledAnalysis.get().hashLambda(owner, code);
        if (!ClassFiles.ofJShell(code.owner())) lambdaHash = found;
        return found;
    }

    long overridesHash(List<String> objectClasses) {
        if (ClassFiles.ofJShell(code.owner())) return InstalledAnalysis.get().hashOverrides(owner, code, objectClasses);
        return overridesHashes.computeIfAbsent(
                objectClasses, names -> InstalledAnalysis.get().hashOverrides(owner, code, names));
    }

    OptionalLong actorHash(Class<?> type) {
        return actorHashes.computeIfAbsent(type, _ -> InstalledAnalysis.get().hashActor(owner, code, type));
    }

    SetUse setUse() {
        SetUse known = setUse;
        if (known != null) return known;
        SetUse found = InstalledAnalysis.get().setUse(owner, code);
        setUse = found;
        return found;
    }

    BodyFacts facts() {
        BodyFacts known = facts;
        if (known != null) return known;
        BodyFacts found = BodyFacts.read(owner, code);
        facts = found;
        return found;
    }

    /** See {@link CodeAnalysis#describeStaticUses}. Empty for Mobula's own bodies, which the user cannot change. */
    List<StaticState.Use> statics(Collection<Class<?>> around) {
        List<StaticState.Use> known = statics;
        if (known != null) return known;
        boolean own = CaptureErrors.isOfALibrary(code) || owner.getPackage().equals(Body.class.getPackage());
        List<StaticState.Use> found = own ? List.of() : InstalledAnalysis.get().describeStaticUses(owner, code, around);
        statics = found;
        return found;
    }

    private MethodHandle[] refFields() throws ReflectiveOperationException {
        List<MethodHandle> getters = new ArrayList<>();
        List<String> reads = facts().thisReads();
        for (Field field : owner.getDeclaredFields()) {
            if (!reads.contains(field.getName()) || !Ref.class.isAssignableFrom(field.getType())) continue;
            getters.add(UserCode.field(owner, field.getName(), field.getType()));
        }
        return getters.toArray(MethodHandle[]::new);
    }
}
