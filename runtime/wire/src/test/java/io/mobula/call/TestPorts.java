package io.mobula.call;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Gives out ports for tests that must know a port before they listen on it. The ports lie below those that the system and
 * {@code cluster up} choose, and each JVM has a block of its own. So no other test takes one in the meantime.
 */
public final class TestPorts {
    private static final int FIRST = 10_000;
    private static final int BLOCKS = 40;
    private static final int BLOCK_SIZE = 250;

    /** Listens on the first port of this JVM's block, so that other JVMs skip the block. */
    private static final ServerSocket CLAIM = claimBlock();

    private static int given;

    private TestPorts() {}

    /** Returns a port on which nobody listens. It comes again only after all others of the block. */
    public static synchronized int free() {
        for (int tries = 1; tries < BLOCK_SIZE; tries++) {
            int port = CLAIM.getLocalPort() + 1 + given++ % (BLOCK_SIZE - 1);
            try (var _ = listen(port)) {
                return port;
            } catch (IOException taken) {
                // Try the next one.
            }
        }
        throw new IllegalStateException("All " + BLOCK_SIZE + " ports from " + CLAIM.getLocalPort() + " are in use");
    }

    private static ServerSocket claimBlock() {
        long start = ProcessHandle.current().pid();
        for (int i = 0; i < BLOCKS; i++) {
            try {
                return listen(FIRST + Math.floorMod(start + i, BLOCKS) * BLOCK_SIZE);
            } catch (IOException claimed) {
                // Try the next block.
            }
        }
        throw new IllegalStateException("Other processes use all " + BLOCKS + " blocks of ports from " + FIRST);
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
