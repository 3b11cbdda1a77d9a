package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Deploys {@code tiny_server.py}. */
final class TinyServer {
    static final Path SCRIPT = Path.of("src/test/resources/io/mobula/serve/tiny_server.py");

    private TinyServer() {}

    static Server command(String... arguments) {
        return Server.command(
                Stream.concat(Stream.of("python3", "tiny_server.py", "$HOST", "${PORT}"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    static Deployment<Server.Running> on(Serve serve, String name, Server server) {
        return serve.server(name, server).file(SCRIPT);
    }

    /** The output of {@code mobula serve}. */
    static String serveCommand(Mobula mobula, String... words) {
        var printed = new StringWriter();
        var _ = new ServeCommand().run(List.of(words), new CommandProvider.Terminal() {
            @Override
            public PrintWriter out() {
                return new PrintWriter(printed);
            }

            @Override
            public PrintWriter err() {
                return out();
            }

            @Override
            public void table(List<String> titles, List<List<String>> rows) {}

            @Override
            public Mobula mobula() {
                return mobula;
            }
        });
        return printed.toString();
    }

    /** The process that has given this answer. */
    static long pid(HttpResponse<?> answer) {
        return answer.headers().firstValueAsLong("X-Pid").orElseThrow(() -> new AssertionError(answer.body()));
    }

    static boolean isGone(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .isEmpty();
    }
}
