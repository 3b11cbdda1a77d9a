package io.mobula.api.spi;

import java.io.Serializable;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Computes the version of a body's code: a hash of its method, of the methods of the program that it reaches, and of
 * the initialisation of the static fields that they read. Bodies that it holds count too; other captured values do not.
 *
 * <p>Line numbers, names of local variables, and the numbers of lambdas and anonymous classes do not count. Classes of
 * the JDK, of Mobula and of libraries count by name only.
 *
 * <p>The hash does not cover code that is reached by reflection. It covers an overriding method only if the reached
 * code creates an object of its class, or if the called type is sealed.
 *
 * <p>{@link UsedCode} closes these gaps. This hash is stored, so it must be the same in every release.
 *
 * <p>Cost: milliseconds for the first body with a given code, then nanoseconds.
 */
public final class CodeHash {
    private CodeHash() {}

    /** The hash of the body's own code, without the bodies that it holds. */
    public static long ofOwnCode(Body body) {
        return body.resolved().reachedHash();
    }

    /**
     * The hash of a Java lambda's instructions. The methods that it calls count by name only. For any other body, it equals
     * {@link #ofOwnCode}.
     */
    public static long ofLambda(Body body) {
        return body.resolved().lambdaHash();
    }

    /**
     * The hash of the further methods that the body reaches if it gets objects of these classes, and calls them through
     * an interface or a superclass of the program; 0 if there are none.
     */
    public static long ofOverrides(Body body, Set<Class<?>> objectClasses) {
        if (objectClasses.isEmpty()) return 0;
        return body.resolved().overridesHash(sortedNames(objectClasses));
    }

    /**
     * The constant texts in the code that {@link #ofOwnCode} and {@link #ofOverrides} cover. The character with the number 1
     * stands for each computed part of a concatenation. Cost: milliseconds for each call.
     */
    public static List<String> textsOf(Body body, Set<Class<?>> objectClasses) {
        return InstalledAnalysis.get().texts(body.resolved().owner, body.code(), sortedNames(objectClasses));
    }

    static List<String> sortedNames(Set<Class<?>> classes) {
        return classes.stream()
                .map(type -> type.getName().replace('.', '/'))
                .sorted()
                .toList();
    }

    /**
     * The hash of the constructors and instance methods of the actor that a factory creates, and of the code that they
     * reach. The factory's own code does not count.
     *
     * <p>Empty if the factory's declared result is no type of the program. Also empty for Mobula's own actors, which get
     * new code with their nodes, and for those of jshell, which get it with their calls.
     */
    public static OptionalLong ofActor(Body factory) {
        if (getsNewCode(factory.code().owner())) return OptionalLong.empty();
        return factory.resolved().actorHash(factory.answerType());
    }

    /** Equals {@link #ofActor} for a factory that creates this class, and no subclass. Cost: milliseconds for each call. */
    public static OptionalLong ofActorClass(Class<?> type) {
        if (getsNewCode(type.getName().replace('.', '/'))) return OptionalLong.empty();
        return InstalledAnalysis.get().hashActorClass(type);
    }

    private static boolean getsNewCode(String internalName) {
        return internalName.startsWith("io/mobula/") || ClassFiles.ofJShell(internalName);
    }

    public static long of(Body body) {
        long hash = ofOwnCode(body);
        for (Object value : body.held()) {
            if (Body.isBody(value)) hash = Hash64.combine(hash, of(Body.of((Serializable) value)));
        }
        return hash;
    }
}
