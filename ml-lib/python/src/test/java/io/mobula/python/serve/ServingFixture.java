package io.mobula.python.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.python.SessionFixture;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Opens one listener for all tests of a class. */
abstract class ServingFixture extends SessionFixture {
    Serve serve;
    HttpClient http;

    @BeforeAll
    void open() {
        serve = Serve.on(mobula).http(0);
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    void close() {
        http.shutdownNow();
        serve.status().deployments().forEach(deployment -> serve.remove(deployment.name()));
        serve.close();
    }

    HttpRequest.Builder at(String target) {
        return HttpRequest.newBuilder(serve.uri().resolve(target));
    }

    /** Returns the status and the body. */
    CompletableFuture<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(answer -> answer.statusCode() + " " + answer.body());
    }

    String get(String target) {
        return send(at(target)).join();
    }

    CompletableFuture<String> post(String path, String type, String body) {
        return send(at(path).header("Content-Type", type).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    CompletableFuture<String> post(String path, String json) {
        return post(path, "application/json", json);
    }

    /** Runs {@code mobula serve}, and returns its exit code and output. */
    String command(String verb, Path file) {
        var printed = new StringWriter();
        int code = new ServeCommand().run(List.of(verb, file.toString()), new CommandProvider.Terminal() {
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
        return code + " " + printed;
    }

    /** The test's time limit ends the wait. */
    static void until(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) TimeUnit.MILLISECONDS.sleep(5);
    }
}
