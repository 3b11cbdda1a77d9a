package io.mobula.cli.cluster;

import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds free ports for nodes. It searches below the range that the system uses for outgoing connections, so that a port stays free while the cluster is down. */
public final class FreePorts {
    static final int FIRST = 20_000;
    static final int LAST = 29_999;

    private FreePorts() {}

    /**
     * Finds free ports.
     *
     * @param seed selects where the search starts, so that two clusters rarely try the same ports
     * @param taken ports to skip
     */
    public static List<Integer> find(int count, int seed, Set<Integer> taken) {
        int range = LAST - FIRST + 1;
        List<Integer> found = new ArrayList<>();
        for (int i = 0; i < range && found.size() < count; i++) {
            int port = FIRST + Math.floorMod(seed + i, range);
            if (!taken.contains(port) && isFree(port)) found.add(port);
        }
        if (found.size() < count) {
            throw new CommandFailed(
                    "Found fewer than %d free ports between %d and %d. Stop some of the processes that listen there."
                            .formatted(count, FIRST, LAST));
        }
        return found;
    }

    static boolean isFree(int port) {
        return canListen(new InetSocketAddress(port));
    }

    public static boolean canListen(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
