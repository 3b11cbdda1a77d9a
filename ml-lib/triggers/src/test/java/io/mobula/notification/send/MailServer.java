package io.mobula.notification.send;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** An SMTP server for one connection, which keeps the lines that it gets. */
public final class MailServer implements AutoCloseable {
    public final List<String> inClear = new CopyOnWriteArrayList<>();
    final List<String> overTls = new CopyOnWriteArrayList<>();

    private final Map<String, String> replies = new HashMap<>(Map.of(
            "EHLO", "250-test\r\n250-STARTTLS\r\n250 AUTH LOGIN PLAIN",
            "STARTTLS", "220 begin",
            "MAIL", "250 ok",
            "RCPT", "250 ok",
            "DATA", "354 send",
            ".", "250 queued",
            "QUIT", "221 bye"));
    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    private final SSLContext tls;

    /** @param replies replace the usual ones for a whole line, or for its first word */
    public MailServer(SSLContext tls, String scheme, Map<String, String> replies) throws IOException {
        this.tls = tls;
        this.replies.putAll(replies);
        Thread.startVirtualThread(() -> {
            try (Socket plain = listener.accept()) {
                Socket socket = scheme.equals("smtps") ? secure(plain) : plain;
                send(socket, "220 test");
                serve(socket);
            } catch (IOException _) {
                // Some tests expect that the client gives up.
            }
        });
    }

    private void serve(Socket socket) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        boolean inMail = false;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            (socket instanceof SSLSocket ? overTls : inClear).add(line);
            if (inMail && !line.equals(".")) continue;
            String reply = replies.getOrDefault(line, replies.getOrDefault(line.split(" ", 2)[0], "235 welcome"));
            if (!reply.isEmpty()) send(socket, reply);
            inMail = reply.startsWith("354");
            if (line.equals("STARTTLS")) {
                serve(secure(socket));
                return;
            }
        }
    }

    private Socket secure(Socket plain) throws IOException {
        return tls.getSocketFactory().createSocket(plain, null, true);
    }

    private static void send(Socket socket, String reply) throws IOException {
        socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
    }

    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
