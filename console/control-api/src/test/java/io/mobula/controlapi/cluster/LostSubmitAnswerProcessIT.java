package io.mobula.controlapi.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.attach.client.StatusClient;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Token;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.services.Submitter;
import io.mobula.submit.message.Submission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class LostSubmitAnswerProcessIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void aJobWhoseAnswerWasLostIsReportedAndRunsOnce(@TempDir Path folder) throws Exception {
        try (var node = new OneNode(folder);
                var threads = Executors.newVirtualThreadPerTaskExecutor();
                var relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var real = Address.Tcp.parse(node.address());
            Access access = Access.of(Token.of(Files.readString(folder.resolve("token"))));
            var submitter = new Submitter(
                    new Address.Tcp(real.host(), relay.getLocalPort()),
                    StatusClient.enter(real, access, TIMEOUT).cluster(),
                    access);
            var shell = new Submission.Shell("true", Map.of(), Optional.empty(), Map.of());
            var job = new Submission("once", shell, new Manifest(List.of()), ClassVersion.NONE, OptionalLong.empty());
            var submitted = threads.submit(() -> submitter.submit(job, _ -> Optional.empty(), TIMEOUT));

            try (Socket client = relay.accept();
                    var server = new Socket(real.host(), real.port())) {
                var _ = threads.submit(copy(client, server));
                passUntil("job-", server, client);
            }
            try (Socket client = relay.accept();
                    var server = new Socket(real.host(), real.port())) {
                var _ = threads.submit(copy(client, server));
                var _ = threads.submit(copy(server, client));
                String id = submitted.get().job().id();

                JsonNode jobs = node.api().get("/api/jobs/").ok();
                assertEquals(1, jobs.size(), jobs.toString());
                assertEquals(id, jobs.get(0).get("submission_id").asString());
            }
        }
    }

    private static Callable<Long> copy(Socket from, Socket to) {
        return () -> from.getInputStream().transferTo(to.getOutputStream());
    }

    /** Stops within the first message that contains the text. */
    private static void passUntil(String text, Socket from, Socket to) throws IOException {
        var passed = new StringBuilder();
        for (int one; passed.indexOf(text) < 0 && (one = from.getInputStream().read()) >= 0; passed.append((char) one))
            to.getOutputStream().write(one);
    }
}
