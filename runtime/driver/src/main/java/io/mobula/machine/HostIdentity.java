package io.mobula.machine;

import io.mobula.probe.LocalProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies this machine. Processes with the same identity can connect by Unix socket and see each other's process ids. */
public final class HostIdentity {
    private HostIdentity() {}

    /** The kernel's boot id and the namespaces of process ids and of files on Linux; the host name on other systems. */
    public static String here() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip()
                    + namespace("pid")
                    + namespace("mnt");
        } catch (IOException notLinux) {
            return LocalProcesses.hostName();
        }
    }

    private static String namespace(String kind) throws IOException {
        return "/" + Files.readSymbolicLink(Path.of("/proc/self/ns", kind));
    }
}
