package io.mobula.notification.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.notification.log.Target;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Posts JSON. It follows no redirect, so a message goes only to the address that the user has given. */
record HttpPost(Target target) {
    private static final int MOST_ANSWER_BYTES = 16 << 10;
    /** The statuses that refuse the content: Bad Request, Content Too Large and Unprocessable Content. */
    private static final Set<Integer> REFUSALS = Set.of(400, 413, 422);

    Receipt send(URI url, Map<String, String> headers, byte[] body) throws IOException, InterruptedException {
        var receipts = new ArrayList<Receipt>();
        sendAll(url, headers, List.of(body), receipts::add);
        return receipts.getFirst();
    }

    /** Posts the bodies in their order over one connection, until one fails. Each has the whole timeout. */
    void sendAll(URI url, Map<String, String> headers, List<byte[]> bodies, Consumer<Receipt> receipts)
            throws IOException, InterruptedException {
        HttpRoute route = HttpRoute.of(url);
        HttpRequest.Builder request = HttpRequest.newBuilder(route.uri())
                .header("Content-Type", "application/json")
                .header("User-Agent", "Mobula");
        route.headers().forEach(request::header);
        headers.forEach(request::header);
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(route.proxy())
                .sslContext(Trust.of(target))
                .build();
        try {
            for (byte[] body : bodies) {
                Receipt receipt = post(
                        client,
                        request.POST(HttpRequest.BodyPublishers.ofByteArray(body))
                                .build());
                receipts.accept(receipt);
                if (receipt.kind() == Receipt.Kind.FAILED) return;
            }
        } finally {
            client.shutdownNow();
        }
    }

    private Receipt post(HttpClient client, HttpRequest request) throws IOException, InterruptedException {
        var deadline = new Deadline(target.timeout(), client::shutdownNow);
        try {
            return receipt(client.send(request, HttpResponse.BodyHandlers.ofInputStream()));
        } catch (IOException failure) {
            return deadline.explain(failure);
        } finally {
            deadline.cancel();
        }
    }

    private static Receipt receipt(HttpResponse<InputStream> response) throws IOException {
        int status = response.statusCode();
        try (InputStream answer = response.body()) {
            if (status / 100 == 2) return Receipt.DELIVERED;
            String text = status / 100 == 3
                    ? "Redirects are not followed: give the final URL"
                    : new String(answer.readNBytes(MOST_ANSWER_BYTES), UTF_8);
            return new Receipt(
                    REFUSALS.contains(status) ? Receipt.Kind.REFUSED : Receipt.Kind.FAILED,
                    "The server has answered with status " + status + (text.isBlank() ? "" : ": " + text),
                    RetryAfter.read(response.headers()::firstValue));
        }
    }
}
