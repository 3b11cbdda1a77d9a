package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the tests of faulty networks in namespaces of their own. So they need no root, and leave the machine alone. */
final class NetworkTests {
    static final List<String> ISOLATED = List.of("unshare", "--user", "--map-root-user", "--net");
    private static final String DEVICES = "ip link add name one type veth peer name other;"
            + " ip rule add ipproto tcp dport 1 blackhole; ip tuntap add slow mode tun";
    private static final String STALL = "stall: ";

    private NetworkTests() {}

    static void run(Checkout checkout) throws IOException {
        obstacle().ifPresent(reason -> {
            throw new Failure("The network tests cannot run: " + reason);
        });
        checkout.buildJars();
        ModuleTests.run(
                checkout,
                List.of(
                        "*NetworkIT",
                        "-Djvm=" + isolatedJava(),
                        "-Dsurefire.forks=1",
                        "-Dtests.network=true",
                        "-Dtests.product=" + checkout.classPath()));
        IO.println("For how long each fault held the work up:");
        for (Path output : Folders.list(checkout.resolve("runtime/tests/target/surefire-reports"), "*-output.txt"))
            for (String line :
                    new String(Files.readAllBytes(output), UTF_8).lines().toList())
                if (line.startsWith(STALL)) IO.println("  " + line.substring(STALL.length()));
    }

    /** The reason if this machine cannot run the tests. */
    static Optional<String> obstacle() {
        if (!System.getProperty("os.name").equals("Linux"))
            return Optional.of("they need the network namespaces of Linux.");
        for (String program : List.of("ip", "unshare", "nsenter"))
            if (!Command.isOnPath(program))
                return Optional.of("the command " + program + " is missing. Install iproute2 and util-linux.");
        var said = new ArrayList<String>();
        if (!Command.of(ISOLATED, "--pid", "--mount-proc", "--kill-child", "true")
                .succeeds(said::add))
            return Optional.of("this account may not create namespaces " + said
                    + ". Run them as root, or in a container with --privileged.");
        if (!Command.of(ISOLATED, "sh", "-ec", DEVICES).succeeds(said::add))
            return Optional.of("they need veth, routing rules and /dev/net/tun " + said + ".");
        return Optional.empty();
    }

    /** Maven keeps its network. Only the JVM of the tests starts in the namespaces, through this script. */
    private static Path isolatedJava() throws IOException {
        Path home = Cleanup.temporaryFolder("network");
        Files.copy(Checkout.JDK.resolve("release"), home.resolve("release")); // Maven reads the version in it.
        String script = "#!/bin/sh\nexec %s '%s' -Duser.home=\"$HOME\" \"$@\"\n"
                .formatted(String.join(" ", ISOLATED), Checkout.JAVA);
        Path java = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("java"), script);
        return Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    }
}
