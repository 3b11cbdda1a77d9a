package io.mobula.config;

import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Properties of the machine or container where this JVM runs. Settings with the value {@code auto} depend on them.
 *
 * @param address host name or IP address where other machines can reach this one
 */
public record Machine(
        int cpus, long memoryBytes, String hostName, Supplier<String> address, UserHome home, Path workingDir) {
    Machine(int cpus, long memoryBytes, String hostName, Path home, Path workingDir) {
        this(cpus, memoryBytes, hostName, () -> hostName, new UserHome(home, home), workingDir);
    }

    public static Machine local() {
        String hostName = localHostName();
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                memory(),
                hostName,
                () -> OwnAddress.of(hostName),
                UserHome.of(System.getenv()),
                Path.of("").toAbsolutePath());
    }

    private static long memory() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean bean
                ? bean.getTotalMemorySize()
                : Runtime.getRuntime().maxMemory();
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            return "localhost"; // The host name has no address, so other machines could not use it either.
        }
    }
}
