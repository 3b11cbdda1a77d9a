package io.mobula.launch;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds signs that a program needs a process and a system class loader of its own. It reads constant pools, so it also
 * finds a call that never runs, and misses a call by reflection.
 */
public final class ProgramCheck {
    /** The beginnings of the names of classes and members. */
    private static final List<String> NAMES = """
            # The process, its terminal, its children and native code
            java/lang/Process java/lang/Runtime.exec java/lang/System.console java/lang/System.inheritedChannel
            java/io/FileDescriptor.in java/io/FileDescriptor.out java/io/FileDescriptor.err sun/misc/Signal
            java/lang/System.load java/lang/Runtime.load java/lang/foreign/Linker java/awt/ javax/swing/
            # The JVM's history and its end
            java/lang/management/ jdk/jfr/ java/lang/Runtime.addShutdownHook
            java/lang/Thread.activeCount java/lang/Thread.enumerate java/lang/Thread.getAllStackTraces java/lang/ThreadGroup
            # Keeps input in a static buffer
            java/lang/IO.readln
            # Settings that the JDK or a library may have read already, or would keep
            java/lang/System.setPropert java/lang/System.clearProperty java/lang/System.getProperties
            java/security/Security.setProperty java/util/logging/LogManager
            java/lang/System.setErr java/lang/System.setOut
            # The system class loader, which is also the default parent and the context class loader of shared threads
            java/lang/ClassLoader.getSystem java/lang/ClassLoader.<init> java/net/URLClassLoader
            java/security/SecureClassLoader java/lang/Thread.getContextClassLoader javax/tools/ java/beans/
            # Parts of Mobula that start processes, or load the classes that a file names
            io/mobula/python/ io/mobula/workflow/Command io/mobula/workflow/file/ io/mobula/cli/
            io/mobula/serve/DeploymentFile io/mobula/serve/Server
            """.lines()
            .filter(line -> !line.startsWith("#"))
            .flatMap(Pattern.compile(" ")::splitAsStream)
            .toList();

    /** The libraries whose statics are known. Those of Mobula's other libraries would reach the next program. */
    private static final Pattern SHARED_SAFELY =
            Pattern.compile("(javax?|io/mobula|org/slf4j|com/fasterxml/jackson/annotation)/.*");

    private static final Pattern PATHS = Pattern.compile("/dev/(fd|std|tty)|/proc/(thread-)?self");

    /** Files that the JDK or a library searches with a class loader that cannot see the program's. */
    private static final Pattern SEARCHED_FILES = Pattern.compile(
            "META-INF/(services/|javamail|mailcap).*|logback[^/]*|(application|reference)\\.conf|io/mobula/.*");

    private static final Pattern ORDERED_BY_HASH = Pattern.compile(
            "java/util/(HashMap|HashSet|concurrent/ConcurrentHashMap|stream/Collectors\\.(groupingBy|toMap|toSet))");

    /** Whether the warm JVM can read the caller's standard input. */
    public enum Input {
        SHARED,
        NOT_SHARED
    }

    private final Input input;
    private final Set<String> packages = new HashSet<>();
    private final Set<String> types = new HashSet<>();
    private boolean ordersByHash;

    ProgramCheck(Input input) {
        this.input = input;
    }

    /** Refuses a path that means another file in another process, such as {@code /dev/fd/63}. */
    public static void checkText(String where, String text) throws NeedsNewJvm {
        if (PATHS.matcher(text).find()) throw new NeedsNewJvm(where + " names a file of the caller's process");
    }

    void checkFiles(PathFiles program) throws IOException, NeedsNewJvm {
        for (Map.Entry<Path, String> file : program.loose().entrySet()) {
            checkName(file.getValue());
            if (isClass(file.getValue())) checkClass(file.getValue(), Files.readAllBytes(file.getKey()));
        }
        for (Path file : program.jars()) {
            try (var jar = new ZipFile(file.toFile())) {
                for (ZipEntry entry : Collections.list(jar.entries())) {
                    if (!entry.isDirectory()) checkName(entry.getName());
                    if (!isClass(entry.getName())) continue;
                    try (InputStream in = jar.getInputStream(entry)) {
                        checkClass(entry.getName(), in.readAllBytes());
                    }
                }
            }
        }
    }

    private static boolean isClass(String name) {
        return name.endsWith(".class");
    }

    private void checkName(String name) throws NeedsNewJvm {
        if (SEARCHED_FILES.matcher(name).matches()) throw new NeedsNewJvm("the libraries must see " + name);
        String folder = name.substring(0, name.lastIndexOf('/') + 1);
        if (!isClass(name) || folder.isEmpty() || folder.startsWith("META-INF/") || !packages.add(folder)) return;
        if (ClassLoader.getSystemResource(folder) != null)
            throw new NeedsNewJvm(name + " is in a package of a library");
    }

    void checkClass(String name, byte[] classFile) throws NeedsNewJvm {
        try {
            for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
                if (entry instanceof StringEntry text) checkText(name, text.stringValue());
                else if (entry instanceof ClassEntry type) checkType(name, type.asInternalName());
                else if (entry instanceof MemberRefEntry member)
                    checkUse(
                            name,
                            member.owner().asInternalName() + "."
                                    + member.name().stringValue());
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            throw new NeedsNewJvm(name + " cannot be read");
        }
    }

    private void checkType(String user, String type) throws NeedsNewJvm {
        if (!types.add(type)) return;
        checkUse(user, type);
        if (SHARED_SAFELY.matcher(type).matches()) return;
        URL found = ClassLoader.getSystemResource(type + ".class");
        if (found != null && found.getProtocol().equals("jar"))
            throw new NeedsNewJvm(user + " uses " + type.replace('/', '.') + " from Mobula's class path");
    }

    private void checkUse(String user, String used) throws NeedsNewJvm {
        if (input == Input.NOT_SHARED && used.equals("java/lang/System.in"))
            throw new NeedsNewJvm(user + " reads the standard input, which is not a pipe");
        // The hash code of an enum depends on the JVM's history. A seeded program would give another result each time.
        ordersByHash |= ORDERED_BY_HASH.matcher(used).matches();
        if (ordersByHash && types.contains("java/lang/Enum"))
            throw new NeedsNewJvm(user + " uses enums or hash tables, and the program has both");
        for (String name : NAMES)
            if (used.startsWith(name)) throw new NeedsNewJvm(user + " uses " + used.replace('/', '.'));
    }
}
