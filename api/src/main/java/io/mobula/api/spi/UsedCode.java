package io.mobula.api.spi;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that a body may use of its program, as far as class files tell. Unlike a {@link CodeHash}, it takes in whatever
 * the analysis cannot rule out, and it may change between releases. So it suits a cache, where a needless difference
 * costs only time.
 *
 * <p>Cost: milliseconds for the first call with the same roots and loader.
 *
 * @param hash of the reached methods and initialisers, and of the whole classes that reflection may see
 * @param extent what counts beside that code
 * @param mayWalk whether the code may go through the items of a set or a map, and so depend on their order
 * @param homes one class file of each jar or folder whose code was read
 * @param statics the static fields whose values the code may read
 * @param lambdaTypes the interfaces of the lambdas that the code creates
 * @param resources the names under which it may look for resources, or {@link #ANY}
 * @param variables the environment variables that it reads or names to a program, or {@link #ANY}
 * @param properties the system properties that it reads, or {@link #ANY}
 */
public record UsedCode(
        long hash,
        Extent extent,
        boolean mayWalk,
        List<String> homes,
        List<StaticField> statics,
        Set<String> lambdaTypes,
        List<String> resources,
        List<String> variables,
        List<String> properties) {
    /** Stands for a name that is computed at run time. */
    public static final String ANY = "*";

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*");
    private static final Set<String> SET_BY_SHELL = Set.of("_", "PWD", "OLDPWD");
    private static final int MAX_KNOWN = 1_000;
    private static final Map<ClassLoader, Map<Roots, UsedCode>> KNOWN =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Each constant includes those before it. */
    public enum Extent {
        /** Only the reached code. */
        CODE,
        /** The code calls a library, which may use any other library and any resource. */
        LIBRARIES,
        /** The code may load any class. */
        PROGRAM,
        /** The class file of a root cannot be read. */
        UNKNOWN
    }

    /** @param holder the binary name of the class that declares the field */
    public record StaticField(String holder, String name) {}

    /**
     * The places where the analysis begins. Classes have their binary names.
     *
     * @param objects classes of the objects that the code gets
     * @param types classes that it gets as {@code Class} objects
     * @param texts texts that a library may take for names of classes
     */
    public record Roots(List<BodyCode> methods, List<String> objects, List<String> types, List<String> texts) {}

    public static UsedCode of(Roots roots, ClassLoader classes) {
        ClassLoader loader = LastingLoader.resolve(classes);
        Map<Roots, UsedCode> known = KNOWN.computeIfAbsent(loader, _ -> new ConcurrentHashMap<>());
        UsedCode used = known.get(roots);
        if (used != null) return used;
        used = InstalledAnalysis.get().usedCode(roots, loader);
        if (known.size() >= MAX_KNOWN) known.clear();
        // jshell changes the code of loaded classes.
        if (used.homes.stream().noneMatch(ClassFiles::ofJShell)) known.put(roots, used);
        return used;
    }

    /** The words of a command line or a script that may be the names of inherited environment variables. */
    public static Stream<String> variablesIn(String text) {
        return VARIABLE.matcher(text).results().map(MatchResult::group).filter(name -> !SET_BY_SHELL.contains(name));
    }

    /** Whether objects of the class, given by its binary name, only write logs. */
    public static boolean isLogger(String name) {
        return InstalledAnalysis.get().isLogger(name.replace('.', '/'));
    }
}
