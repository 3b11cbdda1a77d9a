package io.mobula.bench;

import io.mobula.api.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** HTTP load generator for a server on this machine. One thread keeps one request in flight on each connection. */
final class HttpLoad {
    private static final String BODY = "{\"x\":42}";

    private static final String END_OF_HEAD = "\r\n\r\n";
    private static final String LAST_CHUNK = "\r\n0\r\n\r\n";
    private static final String LENGTH = "content-length:";
    private static final int OK = 200;
    private static final int CONNECTIONS = 32;
    private static final long TIMEOUT_NANOS = 60_000_000_000L;

    /** Requests after which the JIT compiler has compiled the code of this class. */
    private static final int OWN_WARM_UP_REQUESTS = 20_000;

    /** The connections send these in turn. */
    private final List<byte[]> requests;

    private int next;
    private final String expected;
    private final int connections;

    HttpLoad(String path, int connections) {
        this(path, BODY, connections);
    }

    HttpLoad(String path, String body, int connections) {
        this(List.of(request(path, "", body)), connections, "");
    }

    /** @param expected a text in lower case that each answer must contain */
    HttpLoad(List<byte[]> requests, int connections, String expected) {
        this.expected = expected;
        this.requests = requests;
        this.connections = connections;
    }

    /** @param headers further headers, each with its line break */
    static byte[] request(String path, String headers, String body) {
        return ("POST " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers
                        + "Content-Type: application/json\r\nContent-Length: " + body.length() + END_OF_HEAD + body)
                .getBytes(StandardCharsets.US_ASCII);
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Sends this number of requests to a route that must echo them, and returns the responses per second. */
    static double echoesPerSecond(int port, int requests) throws IOException {
        var load = new HttpLoad(List.of(request("/noop", "", BODY)), Math.min(CONNECTIONS, requests), BODY);
        return checkedRate(load.run(port, requests, Double.MAX_VALUE));
    }

    /** Sends requests to threads of this process, so that the first measured requests do not wait for the generator itself. */
    static void warmUp() throws IOException {
        try (var server = new ServerSocket(0, CONNECTIONS, InetAddress.getLoopbackAddress())) {
            int requestBytes = request("/noop", "", BODY).length;
            for (int i = 0; i < CONNECTIONS; i++) Thread.ofPlatform().daemon().start(() -> echo(server, requestBytes));
            double _ = echoesPerSecond(server.getLocalPort(), OWN_WARM_UP_REQUESTS);
        }
    }

    private static void echo(ServerSocket server, int requestBytes) {
        byte[] response = ("HTTP/1.1 200 OK\r\nContent-Length: " + BODY.length() + END_OF_HEAD + BODY)
                .getBytes(StandardCharsets.US_ASCII);
        try (Socket client = server.accept()) {
            while (client.getInputStream().readNBytes(requestBytes).length == requestBytes)
                client.getOutputStream().write(response);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the responses per second. Throws if a status is not 200. */
    @CanIgnoreReturnValue
    double perSecond(int port, double seconds) throws IOException {
        return checkedRate(run(port, seconds));
    }

    static double checkedRate(Answers answers) throws IOException {
        if (answers.failure().isPresent())
            throw new IOException("The server answered " + answers.failure().get());
        return answers.perSecond();
    }

    /** Sends requests for this time, but at least one on each connection, and waits for all responses. */
    Answers run(int port, double seconds) throws IOException {
        return run(port, Long.MAX_VALUE, seconds);
    }

    private Answers run(int port, long maxRequests, double seconds) throws IOException {
        var answers = new Answers();
        var clients = new ArrayList<Client>();
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < connections; i++) clients.add(new Client(port, selector));
            long start = System.nanoTime();
            for (Client client : clients) client.send();
            long sent = connections;
            long answeredNanos = start;
            for (int waiting = connections; waiting > 0; ) {
                if (System.nanoTime() - answeredNanos > TIMEOUT_NANOS)
                    throw new IOException("The server has not answered within a minute");
                selector.select(100);
                for (SelectionKey key : selector.selectedKeys()) {
                    var client = (Client) key.attachment();
                    if (!client.read(answers)) continue;
                    answeredNanos = System.nanoTime();
                    if (answeredNanos - start < seconds * 1e9 && sent++ < maxRequests) client.send();
                    else waiting--;
                }
                selector.selectedKeys().clear();
            }
            answers.totalNanos = System.nanoTime() - start;
            return answers;
        } finally {
            for (Client client : clients) client.channel.close();
        }
    }

    /** The responses of one run. */
    static final class Answers {
        private final List<Long> succeededNanos = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private long totalNanos;

        double perSecond() {
            return succeededNanos.size() * 1e9 / totalNanos;
        }

        /** @param share 0.5 for the median */
        double latencyMillis(double share) throws IOException {
            if (succeededNanos.isEmpty()) throw new IOException("All requests failed: " + failures.getFirst());
            succeededNanos.sort(null);
            return succeededNanos.get((int) (share * succeededNanos.size())) / 1e6;
        }

        /** The first response whose status was not 200, or whose body was wrong. */
        Optional<String> failure() {
            return failures.stream().findFirst();
        }
    }

    private final class Client {
        private final SocketChannel channel;
        private final ByteBuffer in = ByteBuffer.allocate(16 << 10);
        private long sentNanos;

        Client(int port, Selector selector) throws IOException {
            channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ, this);
        }

        void send() throws IOException {
            sentNanos = System.nanoTime();
            ByteBuffer rest = ByteBuffer.wrap(requests.get(next));
            next = (next + 1) % requests.size();
            while (rest.hasRemaining()) channel.write(rest);
        }

        /** Reads the available bytes. Returns true if they complete the response, and then records it. */
        boolean read(Answers answers) throws IOException {
            if (channel.read(in) < 0) throw new SocketException("The server closed a connection");
            String text = StandardCharsets.US_ASCII
                    .decode(in.duplicate().flip())
                    .toString()
                    .toLowerCase(Locale.ROOT);
            int head = text.indexOf(END_OF_HEAD);
            if (head < 0 || !isComplete(text, head + END_OF_HEAD.length())) return false;
            in.clear();
            if (Integer.parseInt(text.substring(9, 12)) == OK && text.contains(expected))
                answers.succeededNanos.add(System.nanoTime() - sentNanos);
            else answers.failures.add(text);
            return true;
        }
    }

    /** True if the body has reached its Content-Length, or ends with the last chunk. */
    private static boolean isComplete(String response, int body) {
        int at = response.indexOf(LENGTH);
        if (at < 0 || at > body) return response.endsWith(LAST_CHUNK);
        String length = response.substring(at + LENGTH.length(), response.indexOf('\r', at));
        return response.length() >= body + Integer.parseInt(length.strip());
    }
}
