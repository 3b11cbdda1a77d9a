package io.mobula.python.testing;

import io.mobula.python.protocol.Asks;
import io.mobula.python.protocol.Connection;
import io.mobula.python.protocol.HeldObjects;
import io.mobula.python.protocol.Message;
import io.mobula.python.protocol.MessageSocket;
import io.mobula.python.values.Received;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JVM beside pytest. It has one kit at a time, and ends with its standard input. */
public final class KitMain implements Connection.Requests {
    private volatile Asks kit = Asks.NONE;

    /** Python raises it as an {@code AssertionError}. Only exceptions pass through {@link Asks}. */
    @SuppressWarnings("serial") // only its name and message travel
    private static final class FailedCheck extends Exception {
        FailedCheck(AssertionError cause) {
            super(cause.getMessage(), cause);
        }
    }

    private KitMain() {}

    /** @param arguments the path of pytest's socket */
    public static void main(String[] arguments) throws IOException {
        var socket = new MessageSocket(SocketChannel.open(UnixDomainSocketAddress.of(arguments[0])));
        // A question may wait for a task that never ends, so only the input tells of pytest's end.
        Thread.ofPlatform()
                .daemon()
                .name("mobula-test-kit")
                .start(new Connection(socket, new HeldObjects(), new KitMain())::read);
        var _ = System.in.read();
        System.exit(0);
    }

    @Override
    public List<?> carryOut(Message.Order order) {
        throw new IllegalStateException("A test kit takes no orders");
    }

    @Override
    public @Nullable Object answer(String kind, List<Received> values) throws Exception {
        if (kind.equals("open")) {
            kit = new KitAsks(Path.of(values.getFirst().as(String.class)));
            return null;
        }
        try {
            return kit.answer(kind, values);
        } catch (AssertionError failed) {
            throw new FailedCheck(failed);
        }
    }
}
