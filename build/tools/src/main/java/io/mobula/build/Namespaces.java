package io.mobula.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tests of faulty networks run in namespaces of their own. So they need no root, and leave the machine alone. */
final class Namespaces {
    static final List<String> ISOLATED = List.of("unshare", "--user", "--map-root-user", "--net");
    private static final String DEVICES = "ip link add name one type veth peer name other;"
            + " ip rule add ipproto tcp dport 1 blackhole; ip tuntap add slow mode tun";

    private Namespaces() {}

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
}
