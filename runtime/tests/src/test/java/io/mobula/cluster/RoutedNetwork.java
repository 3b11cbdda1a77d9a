package io.mobula.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hosts that are connected by a router, which can drop, delay and lose their packets. No sender is told of a dropped
 * packet.
 *
 * <p>This JVM is the {@link #LAPTOP}. It must run in a network namespace of its own, as {@code mobula verify --network}
 * starts it, so the machine's own network is never changed. Host number {@code n} has the subnet {@code 10.77.n.0/24}.
 */
final class RoutedNetwork implements AutoCloseable {
    static final int LAPTOP = 0;

    /** The priority of all routing rules that drop packets. */
    private static final int DROPS = 100;

    private final SimulatedHost router;
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private int laptopAddress = 2;
    private @Nullable Process delayer;

    RoutedNetwork() throws IOException {
        if (hasRoutes())
            throw new IllegalStateException("This JVM has a network already. Run: ./mobula verify --network");
        router = new SimulatedHost(255);
        router.shell("""
                echo 1 >/proc/sys/net/ipv4/ip_forward
                for each in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 0 >$each; done
                """);
        onLaptop("ip link set lo up; " + cable(LAPTOP));
        plugIn(LAPTOP);
    }

    private static boolean hasRoutes() {
        return !SimulatedHost.run(List.of("ip", "route")).isBlank();
    }

    static String address(int subnet, int last) {
        return "10.77." + subnet + "." + last;
    }

    private static String subnet(int host) {
        return address(host, 0) + "/24";
    }

    private static void onLaptop(String script) {
        SimulatedHost.run(List.of("sh", "-ec", script));
    }

    /** Adds a host. The first has the number 1. */
    SimulatedHost addHost() throws IOException {
        var host = new SimulatedHost(hosts.size() + 1);
        hosts.add(host);
        // Only the network is entered, because the host cannot see the router's process.
        SimulatedHost.run(List.of("nsenter", "--target=" + host.pid(), "--net", "sh", "-ec", cable(host.number())));
        plugIn(host.number());
        return host;
    }

    private String cable(int host) {
        return "ip link add name eth0 type veth peer name port%d netns %d; ip link set eth0 up; "
                        .formatted(host, router.pid())
                + addressing(host, 2);
    }

    private static String addressing(int host, int last) {
        return "ip address add %s/24 dev eth0; ip route add default via %s"
                .formatted(address(host, last), address(host, 1));
    }

    private void plugIn(int host) {
        router.shell("ip address add %s/24 dev port%d; ip link set port%d up".formatted(address(host, 1), host, host));
    }

    /** Drops the packets of one direction. */
    void drop(int from, int to) {
        dropMatching("from " + subnet(from) + " to " + subnet(to));
    }

    /** Drops all packets between two hosts. */
    void cut(int one, int other) {
        drop(one, other);
        drop(other, one);
    }

    /** Drops all packets from and to a host. */
    void isolate(int host) {
        dropMatching("from " + subnet(host));
        dropMatching("to " + subnet(host));
    }

    /**
     * Drops the packets to and from some ports of a host, as a firewall does.
     *
     * @param ports one port, or a range such as {@code 7410-7499}
     */
    void closePorts(int host, String ports) {
        dropMatching("to " + subnet(host) + " ipproto tcp dport " + ports);
        dropMatching("from " + subnet(host) + " ipproto tcp sport " + ports);
    }

    private void dropMatching(String selector) {
        router.shell("ip rule add priority " + DROPS + " " + selector + " blackhole");
    }

    /** Gives the laptop another address. Its open connections go silent. */
    void moveLaptop() {
        onLaptop("ip address flush dev eth0; " + addressing(LAPTOP, ++laptopAddress));
    }

    /**
     * Delays and loses packets between all hosts, until {@link #heal} is called.
     *
     * @param delay for each direction
     * @param loss the share of lost packets, from 0 to 1
     */
    void degrade(Duration delay, double loss) throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                PacketDelayer.class.getName(),
                "slow",
                Long.toString(delay.toNanos()),
                Double.toString(loss));
        Process started = new ProcessBuilder(router.running(command))
                .redirectErrorStream(true)
                .start();
        delayer = started;
        String answer = started.inputReader().readLine();
        if (!"ready".equals(answer)) throw new IOException("Packets cannot be delayed: " + answer);
        router.shell("""
                ip link set slow txqueuelen 10000 up
                ip route add default dev slow table 200
                ip rule add priority 200 not iif slow table 200
                """);
    }

    /** Ends all faults. */
    void heal() {
        router.shell("while ip rule delete priority " + DROPS + " 2>/dev/null; do :; done");
        if (delayer == null) return;
        router.shell("ip rule delete priority 200");
        delayer.children().forEach(ProcessHandle::destroyForcibly);
        delayer.onExit().join();
        delayer = null;
    }

    @Override
    public void close() {
        hosts.forEach(SimulatedHost::close);
        onLaptop("ip link delete eth0");
        router.close();
    }
}
