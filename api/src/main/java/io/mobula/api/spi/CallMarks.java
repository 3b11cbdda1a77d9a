package io.mobula.api.spi;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

/** Reads the {@link Unlisted} marks of an actor call. */
public final class CallMarks {

    private static final String MOBULA = "io.mobula.";

    /** The names of the marked methods. */
    private static final ClassValue<List<String>> MARKED = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            return Stream.of(type.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Unlisted.class))
                    .map(Method::getName)
                    .toList();
        }
    };

    private CallMarks() {}

    /**
     * Whether the call is unlisted.
     *
     * @param actorClass its binary name
     */
    public static boolean isUnlisted(Body call, String actorClass) {
        if (call.isValue() && call.self() instanceof NamedBody named && named.isUnlisted()) return true;
        if (!actorClass.startsWith(MOBULA) && !call.code().ownerName().startsWith(MOBULA)) return false;
        Class<?> owner = call.resolved().owner;
        String name = call.code().name();
        try {
            if (MARKED.get(owner).stream().anyMatch(one -> name.equals(one) || name.startsWith("lambda$" + one + "$")))
                return true;
            return Class.forName(actorClass, false, owner.getClassLoader()).isAnnotationPresent(Unlisted.class);
        } catch (ClassNotFoundException | LinkageError notHere) {
            return false;
        }
    }
}
