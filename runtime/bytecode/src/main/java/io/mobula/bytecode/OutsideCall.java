package io.mobula.bytecode;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The ways in which a method outside the program can reach the program's code and data. */
enum OutsideCall {
    /** It only calls the methods that the objects it gets have overridden. */
    PLAIN,
    /** It may use any member of the classes and objects it gets. */
    REFLECTION,
    /** Like {@link #REFLECTION}, and it may use libraries, services and resources. */
    LIBRARY,
    /** It loads the class that its argument names. */
    CLASS_BY_NAME,
    /** It may load any class. */
    ANY_CLASS,
    RESOURCE,
    VARIABLE,
    PROPERTY;

    private static final List<String> LOGGING = List.of(
            "org/slf4j/",
            "ch/qos/logback/",
            "java/util/logging/",
            "java/lang/System$Logger",
            "org/apache/logging/",
            "org/apache/log4j/",
            "org/apache/commons/logging/");

    /** The parts of the JDK that find no code by themselves, apart from the cases in {@link #ofTheJdk}. */
    private static final Pattern PLAIN_JDK =
            Pattern.compile("\\[.*|java/(lang|util|time|math|io|nio|text|net|security)/.*");

    private static final Pattern PLAIN_MOBULA = Pattern.compile(
            "io/mobula/(api/(Ref|ObjectRef|Outcome|Task|Action|Fn|TaskContext)|workflow/(Out|StepContext))(\\$.*)?");

    private static final Pattern BOOTSTRAPS =
            Pattern.compile("java/lang/invoke/(LambdaMetafactory|StringConcatFactory|ConstantBootstraps)");

    /** Methods of {@code Class} that show none of its members. */
    private static final Set<String> PLAIN_OF_CLASS = Set.of(
            "getName",
            "getSimpleName",
            "getTypeName",
            "getCanonicalName",
            "getPackageName",
            "getClassLoader",
            "getModule",
            "desiredAssertionStatus",
            "getEnumConstants",
            "isInstance",
            "cast",
            "toString");

    /** Methods of {@code Class} that lead to classes which the code does not mention. */
    private static final Pattern OTHER_CLASSES =
            Pattern.compile("get(Declared)?Classes|getDeclaringClass|getEnclosing.*|getNest.*|getProtectionDomain");

    private static final Pattern SETS_AND_MAPS =
            Pattern.compile("java/(util/.*(Set|Map|Collection|Hashtable|Properties)|lang/Iterable)");
    private static final Pattern WALKS = Pattern.compile(
            "(spl)?iterator|stream|parallelStream|forEach.*|toArray|toString|(key|entry)Set|values|keys|elements|.*Names|replaceAll|removeIf");

    /** Whether a method outside the program may go through the items of a set or a map in their order. */
    static boolean mayWalk(String owner, String name, MethodTypeDesc type) {
        if (SETS_AND_MAPS.matcher(owner).matches() && WALKS.matcher(name).matches()) return true;
        return !owner.startsWith("java/util/Tree")
                && type.parameterList().stream()
                        .map(ClassDesc::descriptorString)
                        .anyMatch(each -> each.startsWith("L")
                                && SETS_AND_MAPS
                                        .matcher(each.substring(1, each.length() - 1))
                                        .matches());
    }

    static boolean startsProgram(String owner, String name) {
        return owner.equals("java/lang/ProcessBuilder")
                || owner.equals("io/mobula/workflow/Command")
                || (owner.equals("java/lang/Runtime") && name.equals("exec"));
    }

    static boolean isLogging(String owner) {
        return LOGGING.stream().anyMatch(owner::startsWith);
    }

    /** Whether the call uses no more of a {@code Class} object than its name and its loader. */
    static boolean needsOnlyName(String owner, String name) {
        return isLogging(owner)
                || name.startsWith("getResource")
                || (owner.equals("java/lang/Class") && PLAIN_OF_CLASS.contains(name));
    }

    static OutsideCall ofMobula(String owner) {
        return PLAIN_MOBULA.matcher(owner).matches() ? PLAIN : REFLECTION;
    }

    static boolean isLibrary(String owner) {
        return !isLogging(owner) && !PLAIN_JDK.matcher(owner).matches();
    }

    /** Classifies a method of the JDK or of a library. */
    static OutsideCall of(String owner, String name) {
        if (isLogging(owner)) return PLAIN;
        return PLAIN_JDK.matcher(owner).matches() ? ofTheJdk(owner, name) : LIBRARY;
    }

    private static OutsideCall ofTheJdk(String owner, String name) {
        if (name.matches("get(System)?Resource(s|AsStream)?") || (name.equals("resources") && owner.endsWith("Loader")))
            return RESOURCE;
        if (name.equals("loadClass") || name.equals("findClass")) return CLASS_BY_NAME;
        return switch (owner + "." + name) {
            case "java/lang/Class.forName" -> CLASS_BY_NAME;
            case "java/lang/System.getenv" -> VARIABLE;
            case "java/lang/System.getProperty", "java/lang/System.getProperties" -> PROPERTY;
            case "java/lang/Integer.getInteger", "java/lang/Long.getLong", "java/lang/Boolean.getBoolean" -> PROPERTY;
            default -> byOwner(owner, name);
        };
    }

    private static OutsideCall byOwner(String owner, String name) {
        return switch (owner) {
            case "java/lang/Class" ->
                PLAIN_OF_CLASS.contains(name)
                        ? PLAIN
                        : OTHER_CLASSES.matcher(name).matches() ? ANY_CLASS : REFLECTION;
            case "java/io/ObjectInputStream" -> name.equals("<init>") ? ANY_CLASS : PLAIN;
            case "java/io/ObjectOutputStream" -> REFLECTION;
            case "java/lang/Package", "java/lang/ModuleLayer", "java/util/ResourceBundle$Control" -> ANY_CLASS;
            case "java/util/ServiceLoader", "java/util/ResourceBundle", "java/nio/file/FileSystems" -> LIBRARY;
            default ->
                owner.matches("java/lang/(reflect|invoke|annotation)/.*")
                                && !BOOTSTRAPS.matcher(owner).matches()
                        ? REFLECTION
                        : PLAIN;
        };
    }
}
