package io.mobula.reuse;

import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ConstantPool;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds uses of the JDK whose effect outlasts a program, and cannot be read afterwards or only at a high cost. It reads
 * a class's constant pool, so it also finds a call that never runs, and misses a call by reflection.
 */
final class LastingCalls {
    /** Each line has a class, and the beginnings of its members' names. A class alone stands for all its members. */
    private static final Map<String, List<String>> MEMBERS = parse("""
            # Work for the JVM's exit, and signals
            java/io/File deleteOnExit
            java/util/prefs/Preferences
            sun/misc/Signal handle
            # Code that this class does not see
            java/lang/ClassLoader <init> set clearAssertionStatus
            java/lang/ModuleLayer defineModules
            java/lang/Runtime load
            java/lang/foreign/Linker
            java/net/URLClassLoader <init> newInstance
            java/security/SecureClassLoader <init>
            # Native code, and what the JDK keeps: its console logger stays with the first System.err that it sees
            java/lang/System load setProperties setErr
            # Memory that no collection frees
            java/lang/foreign/Arena global
            sun/misc/Unsafe allocateMemory staticFieldBase
            # Security
            java/security/Provider put remove clear setProperty
            java/security/Security addProvider insertProviderAt removeProvider setProperty
            javax/security/auth/login/Configuration setConfiguration
            java/io/ObjectInputFilter$Config setSerialFilterFactory
            # Networks. These clients read their properties once, and keep sessions and passwords.
            java/net/DatagramSocket setDatagramSocketImplFactory
            java/net/HttpURLConnection
            java/net/ServerSocket setSocketFactory
            java/net/Socket setSocketImplFactory
            java/net/URL setURLStreamHandlerFactory
            java/net/URLConnection setDefault setContentHandlerFactory setFileNameMap
            java/net/http/HttpClient new
            java/rmi/server/RMISocketFactory set
            javax/naming/spi/NamingManager set
            javax/net/ssl/HttpsURLConnection
            javax/net/ssl/SSLContext getDefault setDefault
            javax/net/ssl/SSLServerSocketFactory getDefault
            javax/net/ssl/SSLSocketFactory getDefault
            # Logging
            java/util/logging/Handler set close
            java/util/logging/ConsoleHandler set close
            java/util/logging/LogManager add read reset update
            java/util/logging/Logger set addHandler removeHandler
            # Management
            com/sun/management/HotSpotDiagnosticMXBean set
            com/sun/management/ThreadMXBean set
            java/lang/management/ClassLoadingMXBean set
            java/lang/management/MemoryMXBean set
            java/lang/management/MemoryPoolMXBean set
            java/lang/management/ThreadMXBean set
            javax/management/MBeanServer createMBean registerMBean unregisterMBean set invoke
            javax/management/MBeanServerFactory createMBeanServer
            jdk/management/VirtualThreadSchedulerMXBean set
            # Jackson, whose classes last with Mobula's libraries
            tools/jackson/core/ErrorReportConfiguration overrideDefault
            tools/jackson/core/StreamReadConstraints overrideDefault
            tools/jackson/core/StreamWriteConstraints overrideDefault
            # Others. DriverManager searches for drivers only once, with the class loader of its first user.
            java/beans/Introspector set
            java/beans/PropertyEditorManager set register
            java/lang/ThreadGroup setMaxPriority
            java/sql/DriverManager
            java/time/zone/ZoneRulesProvider register refresh
            javax/imageio/ImageIO
            """);

    /** The JDK reads many of its properties only once, so a value may last after the program has restored it. */
    private static final Pattern JDK_PROPERTY = Pattern.compile("(javax?|jdk|sun|com\\.sun|https?)\\.[\\w.-]+");

    private LastingCalls() {}

    /** The first such member that the class names, for example {@code java.io.File.deleteOnExit}. */
    static Optional<String> firstIn(byte[] classFile) {
        try {
            ConstantPool pool = ClassFile.of().parse(classFile).constantPool();
            for (PoolEntry entry : pool) {
                if (!(entry instanceof MemberRefEntry member)) continue;
                String owner = member.owner().asInternalName();
                List<String> beginnings = MEMBERS.get(owner);
                if (beginnings == null) continue;
                String name = member.name().stringValue();
                if (owner.equals("java/lang/System") && name.equals("setProperty") && namesJdkProperty(pool))
                    return Optional.of("java.lang.System.setProperty, and names a property of the JDK");
                if (beginnings.isEmpty() || beginnings.stream().anyMatch(name::startsWith))
                    return Optional.of(owner.replace('/', '.') + "." + name);
            }
            return Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            return Optional.of("a class file that cannot be read");
        }
    }

    private static boolean namesJdkProperty(ConstantPool pool) {
        for (PoolEntry entry : pool)
            if (entry instanceof StringEntry text && isJdkProperty(text.stringValue())) return true;
        return false;
    }

    static boolean isJdkProperty(String name) {
        return JDK_PROPERTY.matcher(name).matches();
    }

    private static Map<String, List<String>> parse(String table) {
        var members = new HashMap<String, List<String>>();
        table.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            List<String> words = List.of(line.split(" "));
            members.put(words.getFirst(), words.subList(1, words.size()));
        });
        return Map.copyOf(members);
    }
}
