package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Hosts on one switch, made of Linux namespaces. A token bucket limits each direction of each host's link.
 *
 * <p>This JVM is host 0. It must be started by {@link #ISOLATED}, so the machine's own network is neither changed nor
 * reached. All processes of the other hosts are killed when this network is closed or this JVM ends.
 */
final class LimitedNetwork implements AutoCloseable {
    /** Runs the command that follows without a network, and with the right to make one. Needs no root. */
    static final List<String> ISOLATED = List.of("unshare", "--user", "--map-root-user", "--net");

    /** 100 Mbit/s, which is slow enough for a small machine to fill many links at once. */
    static final long LINK_BYTES_PER_SECOND = 12_500_000;

    private static final String LIMIT = "root tbf rate " + LINK_BYTES_PER_SECOND + "bps burst 128k latency 100ms";

    /** JVMs keep files under their process ids in this folder, and the hosts use the same ids. */
    private static final String FIRST_PROCESS = """
            mkdir -p /tmp/hsperfdata_root
            mount -t tmpfs -o mode=755 none /tmp/hsperfdata_root
            echo ready
            read -r _
            """;

    // Columns of /proc/net/dev.
    private static final int RECEIVED_BYTES = 1;
    private static final int SENT_BYTES = 9;

    private final List<Process> namespaces = new ArrayList<>();
    private final long switchPid;
    private int hosts;

    /** @param pid a process in the host's namespaces */
    record Host(String address, long pid) {
        /** The command line that runs a command on this host. */
        List<String> running(List<String> command) {
            return Stream.concat(Stream.of("nsenter", "--target=" + pid, "--net", "--pid", "--mount"), command.stream())
                    .toList();
        }
    }

    LimitedNetwork() throws IOException, InterruptedException {
        if (!ChildProcess.lastLineOf(List.of("ip", "link", "show", "up")).isBlank())
            throw new IOException("This JVM has a network already. Run: ./mobula bench --only growth");
        switchPid = createNamespaces();
        configure(switchPid, "ip link add name switch up type bridge");
        var _ = plugIn(ProcessHandle.current().pid());
    }

    static String address(int host) {
        return "10.77.0." + (host + 1);
    }

    Host addHost() throws IOException, InterruptedException {
        return plugIn(createNamespaces());
    }

    private long createNamespaces() throws IOException {
        Process holder = new ProcessBuilder(
                        "unshare", "--net", "--pid", "--mount-proc", "--kill-child", "bash", "-ec", FIRST_PROCESS)
                .redirectErrorStream(true)
                .start();
        namespaces.add(holder);
        String answer = holder.inputReader().readLine();
        if (!"ready".equals(answer)) throw new IOException("A host could not be created: " + answer);
        return holder.children().findFirst().orElseThrow().pid();
    }

    private Host plugIn(long pid) throws IOException, InterruptedException {
        int number = hosts++;
        configure(switchPid, """
                ip link add name port%1$d up master switch type veth peer name eth0 netns %2$d
                tc qdisc add dev port%1$d %3$s
                """.formatted(number, pid, LIMIT));
        configure(pid, """
                ip address add %s/24 dev eth0
                tc qdisc add dev eth0 %s
                ip link set eth0 up
                ip link set lo up
                """.formatted(address(number), LIMIT));
        return new Host(address(number), pid);
    }

    private static void configure(long pid, String script) throws IOException, InterruptedException {
        ChildProcess.lastLineOf(List.of("nsenter", "--target=" + pid, "--net", "sh", "-ec", script));
    }

    /** The bytes that each link has carried in each direction. Their order stays until a host is added. */
    List<Long> carriedBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + switchPid + "/net/dev")).stream()
                .map(line -> line.strip().split("[:\\s]+", -1))
                .filter(columns -> columns[0].startsWith("port"))
                .flatMap(columns -> Stream.of(columns[RECEIVED_BYTES], columns[SENT_BYTES]))
                .map(Long::valueOf)
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (Process holder : namespaces) holder.getOutputStream().close();
        for (Process holder : namespaces) holder.onExit().join();
    }
}
