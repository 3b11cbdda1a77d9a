package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The executable jar of the example for Spring Boot, as a process. */
record RunningShop(Process process, Path log) {
    private static final long POLL_MILLIS = 100;

    static RunningShop start(Outside project, String... arguments) throws IOException {
        Path log = Files.createTempFile(project.folder(), "shop", ".log");
        Command java = project.command(Checkout.JAVA, Outside.QUICK_COMPILER, "-jar", "target/shop-1.0.jar")
                .with("--server.port=0", List.of(arguments));
        return new RunningShop(java.startWithLog(log), log);
    }

    /** Returns the status and the body of the answer. */
    String ask(String method, String path) throws IOException, InterruptedException {
        String port =
                awaitOutput("(?s)Tomcat started on port (\\d+).*Started Shop").group(1);
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        try (var client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }

    /** Returns the first answer of the health endpoint with the status 503. */
    String awaitUnhealthy() throws IOException, InterruptedException {
        while (true) {
            String answer = ask("GET", "/actuator/health/mobula");
            if (answer.startsWith("503 ")) return answer;
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Fails if the process ends without such output. */
    Matcher awaitOutput(String pattern) throws IOException, InterruptedException {
        while (true) {
            boolean wasAlive = process.isAlive();
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            Matcher found = Pattern.compile(pattern).matcher(output);
            if (found.find()) return found;
            assertTrue(wasAlive, () -> pattern + " is not in:\n" + output);
            Thread.sleep(POLL_MILLIS);
        }
    }
}
