package io.mobula.examples.digits;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;

/**
 * One HTTP/1.1 connection, for answers that state their length. In a new JVM, the JDK's {@code HttpClient} takes more
 * CPU time than the server, with which it shares this machine.
 */
final class HttpConnection implements AutoCloseable {
    private static final String LENGTH = "Content-Length:";

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Answer(int status, byte[] body) {}

    private final Socket socket = new Socket();
    private final InputStream in;

    /** @param limit the longest wait for the connection, and for each part of an answer */
    HttpConnection(URI uri, Duration limit) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) limit.toMillis());
            socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), (int) limit.toMillis());
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The bytes of a request that posts this JSON. */
    static byte[] post(URI uri, byte[] json) {
        String head = "POST " + uri.getRawPath() + " HTTP/1.1\r\nHost: " + uri.getRawAuthority()
                + "\r\nContent-Type: application/json\r\n" + LENGTH + " " + json.length + "\r\n\r\n";
        var request = new ByteArrayOutputStream();
        request.writeBytes(head.getBytes(US_ASCII));
        request.writeBytes(json);
        return request.toByteArray();
    }

    /** After an exception, the connection is unusable. */
    Answer send(byte[] request) throws IOException {
        socket.getOutputStream().write(request);
        int status = Integer.parseInt(line().split(" ", 3)[1]);
        int length = -1;
        for (String header = line(); !header.isEmpty(); header = line())
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length()))
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
        if (length < 0) throw new IOException("The answer does not state its length");
        byte[] body = in.readNBytes(length);
        if (body.length < length) throw new EOFException("The server closed the connection within an answer");
        return new Answer(status, body);
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) throw new EOFException("The server closed the connection");
            if (next != '\r') line.append((char) next);
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
