package io.mobula.python.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.ThisProgram;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProgramEnvironment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.foreign.MemorySegment;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The JVM that {@code mobula.init()} starts beside a Python program. It ends with that program, however that ends. */
public final class ProgramMain {
    private final MessageSocket socket;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private @Nullable Peer peer;

    private ProgramMain(MessageSocket socket) {
        this.socket = socket;
    }

    /** @param arguments the path of the program's socket */
    public static void main(String[] arguments) throws IOException {
        new ProgramMain(new MessageSocket(SocketChannel.open(UnixDomainSocketAddress.of(arguments[0])))).run();
        System.exit(0);
    }

    private void run() {
        System.setOut(printingInPython(false));
        System.setErr(printingInPython(true));
        try {
            socket.write(Peer.answer(
                    socket.read().number(),
                    answer -> Providers.get().runningCluster().ifPresent(answer::add)));
            Message settings = socket.read();
            socket.write(Peer.answer(settings.number(), _ -> connect(settings.json())));
        } catch (IOException programHasGivenUp) {
            return;
        }
        Peer connected = peer;
        if (connected == null) return;
        // The reader may be held up by too many open tasks, so the end of the input tells of the program's end too.
        endAfter(System.in::read);
        endAfter(Executors.callable(() -> connected.read(_ -> {})));
        ended.join();
        connected.scope.session().close();
    }

    private void endAfter(Callable<?> work) {
        Thread.ofPlatform().daemon().name("mobula-python-program").start(() -> {
            try {
                work.call();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            } finally {
                ended.complete(null);
            }
        });
    }

    private void connect(JsonNode settings) {
        Optional<String> address = settings.optional("address").map(JsonNode::asString);
        settings.optional("name").ifPresent(name -> ThisProgram.setProperty(ThisProgram.NAME, name.asString()));
        String folder = settings.path("folder").asString();
        var program = new Program(
                settings.path("id").asString(),
                settings.path("namespace").asString(),
                settings.path("interpreter").asString(),
                settings.path("python").asString(),
                folder,
                address.map(_ -> PackedProject.of(
                        Path.of(folder), ProgramEnvironment.ofBase64(Options.texts(settings.path("environment"))))),
                Options.texts(settings.path("variables")));
        Mobula session = address.isPresent()
                ? Mobula.connect(ConnectOptions.to(address.get()))
                : Providers.get()
                        .embeddedWithStore(
                                Options.resources(settings.path("resources")),
                                Bytes.of(settings.path("storeBytes").asLong()));
        peer = new Peer(socket, new Peer.Scope(session, program, Optional.empty(), Optional.empty()));
    }

    /** Python writes the lines to its own streams, which a notebook shows in the running cell. */
    private PrintStream printingInPython(boolean isError) {
        var messages = new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                socket.write(new Message(Kind.PRINTED)
                        .add(isError)
                        .add(MemorySegment.ofArray(bytes).asSlice(offset, length)));
            }
        };
        return new PrintStream(messages, false, UTF_8);
    }
}
