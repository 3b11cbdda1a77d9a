package io.mobula.python.remote;

import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.Asks;
import io.mobula.python.worker.Received;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets one attempt of a step use remote functions, as a program of its own whose JVM is the step's. It does nothing
 * until the step asks. Thread safety: the thread of the step.
 */
public final class StepPeer implements Asks, AutoCloseable {
    private record Settings(String id, String namespace, String interpreter, String python) {}

    private final Path socket;
    private final ProjectSource source;
    private final Map<String, String> variables;
    private Optional<Peer> peer = Optional.empty();
    private Runnable takeCpusBack = () -> {};

    public StepPeer(Path socket, ProjectSource source, Map<String, String> variables) {
        this.socket = socket;
        this.source = source;
        this.variables = variables;
    }

    @Override
    public @Nullable Object answer(String kind, List<Received> values) throws IOException {
        if (kind.equals("socket")) return socket.toString();
        if (kind.equals("connect")) connect(values.getFirst().as(Settings.class));
        else {
            takeCpusBack.run();
            takeCpusBack = kind.equals("blocked") ? Providers.get().lendCpus() : () -> {};
        }
        return null;
    }

    private void connect(Settings given) throws IOException {
        var program = new Program(
                given.id,
                given.namespace,
                given.interpreter,
                given.python,
                ".",
                Optional.of((PackedProject) source),
                variables);
        var opened = new Peer(
                new MessageSocket(SocketChannel.open(UnixDomainSocketAddress.of(socket))),
                Peer.Scope.ofThisThread(program, Optional.empty()));
        peer = Optional.of(opened);
        Thread.ofPlatform().daemon().name("mobula-python-calls").start(() -> {
            try {
                SubmitLimit.exempt(() -> opened.read(_ -> {}));
            } finally {
                opened.held.dropAll();
            }
        });
    }

    @Override
    public void close() {
        takeCpusBack.run();
        peer.ifPresent(Peer::close);
    }
}
