package io.mobula.python.worker;

import io.mobula.api.spi.SharedMemory;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;

/** A Python program that has started this JVM, and that asks it as a worker does. */
public final class AskingProgram {
    private AskingProgram() {}

    /** Connects twice to the program's socket, as to the parent of a worker. Returns when the program has closed it. */
    public static void answer(Path socket, Asks asks) throws IOException, InterruptedException {
        var address = UnixDomainSocketAddress.of(socket);
        var sockets = new WorkerSockets(SocketChannel.open(address), SocketChannel.open(address));
        var link = new Link(sockets);
        var places = new Places(SharedMemory.NONE, Optional.empty());
        try {
            while (true) link.send(WorkerProcess.answer(link.read(places), asks, new ArrayList<>()), places);
        } catch (EOFException closed) {
            // The program has no more questions.
        } finally {
            sockets.close();
        }
    }
}
