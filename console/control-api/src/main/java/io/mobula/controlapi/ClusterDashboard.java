package io.mobula.controlapi;

import io.mobula.cli.job.Target;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.services.ApiAddresses;
import io.mobula.system.CommandFailed;
import io.mobula.tls.BadCertificateException;
import io.mobula.tls.Credentials;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Gets a login link from a control node's server. */
final class ClusterDashboard {
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);

    /** The first request waits for the start of the server's JVM. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);

    private ClusterDashboard() {}

    /** The addresses of the control nodes that answer; at least one. */
    private static List<String> urls(Target target) {
        List<String> urls = ApiAddresses.of(target);
        if (urls.isEmpty())
            throw new CommandFailed(
                    "No control node serves the dashboard. Check that api.port is not off, or serve it from here with `mobula ui --port 0`.");
        return urls;
    }

    /** The address at which this machine reaches the first control node that it can reach. */
    static String url(Target target) {
        return askFirst(target, url -> url);
    }

    static LoginLink loginLink(Target target) {
        return askFirst(target, url -> new LoginLink(URI.create(url), loginCode(url, target)));
    }

    private interface Question<T> {
        T ask(String url) throws IOException, InterruptedException, BadCertificateException;
    }

    /** Tries the control nodes in their order. */
    private static <T> T askFirst(Target target, Question<T> question) {
        var failures = new ArrayList<String>();
        for (String url : urls(target)) {
            try {
                return question.ask(
                        target.tunnels().isPresent() ? target.tunnels().get().reach(url) : url);
            } catch (IOException | BadCertificateException e) {
                failures.add(url + ": " + e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailed("The command was interrupted.", e);
            }
        }
        throw new CommandFailed("The dashboard does not answer. Read the control node's log and check the firewall, or"
                + " serve it from here with `mobula ui --port 0`.\n  " + String.join("\n  ", failures));
    }

    private static String loginCode(String url, Target target)
            throws IOException, InterruptedException, BadCertificateException {
        var client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT);
        if (target.ca().isPresent())
            client.sslContext(Credentials.ofClient(target.ca().get()).httpsContext());
        var request = HttpRequest.newBuilder(URI.create(url + "/api/v1/login-codes"))
                .header("Authorization", "Bearer " + target.token())
                .timeout(ANSWER_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody());
        try (HttpClient http = client.build()) {
            HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() != 201) throw new IOException("status " + answer.statusCode());
            return ApiJson.MAPPER.readTree(answer.body()).get("code").asString();
        }
    }
}
