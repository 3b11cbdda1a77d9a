package io.mobula.serve.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class BodyMemoryTest extends ListenerTest {
    private static final int MIB = 1 << 20;

    private static void upload(Socket socket, int announced, int sent) throws IOException {
        send(socket, "POST / HTTP/1.1\r\nHost: h\r\nContent-Length: " + announced + "\r\n\r\n");
        socket.getOutputStream().write(new byte[sent]);
    }

    @Test
    void bodiesThatAreOnlyAnnouncedTakeNoMemory() throws Exception {
        HttpListener listener = echoing(HttpLimits.defaults().bodyMemoryBytes(4 * MIB));
        for (int i = 0; i < 20; i++) upload(dial(listener), 2 * MIB, 0);
        Socket socket = dial(listener);
        send(socket, post("/", "hello"));
        assertEquals("200 hello", response(socket));
        assertEquals(0, listener.bodyBytes());
    }

    @Test
    void bodiesPastTheMemoryForAllAreRefusedAndSmallOnesAreAnswered() throws Exception {
        HttpListener listener =
                echoing(HttpLimits.defaults().bodyMemoryBytes(4 * MIB).readTimeout(Duration.ofSeconds(3)));
        var uploads = new ArrayList<Socket>();
        for (int i = 0; i < 5; i++) {
            uploads.add(dial(listener));
            upload(uploads.getLast(), 2 * MIB, MIB + 1);
        }
        until(() -> listener.bodyBytes() == 2 * MIB);
        Socket late = dial(listener);
        upload(late, 2 * MIB, 0);
        InputStream refusal = late.getInputStream();
        assertTrue(line(refusal).startsWith("HTTP/1.1 503 "));
        var headers = new ArrayList<String>();
        for (String header = line(refusal); !header.isEmpty(); header = line(refusal))
            headers.add(header.toLowerCase(Locale.ROOT));
        assertTrue(headers.contains("retry-after: 1"), headers::toString);
        Socket small = dial(listener);
        send(small, post("/", "hello"));
        assertEquals("200 hello", response(small));
        int refused = 0;
        for (Socket each : uploads) if (response(each).startsWith("503 ")) refused++;
        assertEquals(4, refused, "one has room, and comes too slowly");
        assertEquals(0, listener.bodyBytes());
        Socket again = dial(listener);
        upload(again, 2 * MIB, 2 * MIB);
        assertTrue(response(again).startsWith("200 "));
    }

    @Test
    void aBodyTakesMemoryUntilItsRequestIsAnsweredOrItsClientGone() throws Exception {
        HttpListener listener = collecting(HttpLimits.defaults().bodyMemoryBytes(4 * MIB));
        Socket first = dial(listener);
        upload(first, MIB, MIB);
        Came came = next();
        assertEquals(MIB, listener.bodyBytes());
        came.exchange().answer(Answer.json(200, "1"));
        assertEquals(0, listener.bodyBytes());
        Socket second = dial(listener);
        upload(second, MIB, MIB);
        next();
        assertEquals(MIB, listener.bodyBytes());
        second.close();
        until(() -> listener.bodyBytes() == 0);
    }

    @Test
    void aBodyThatCouldNeverFindMemoryIsTooLarge() throws Exception {
        Socket socket = dial(echoing(HttpLimits.defaults().bodyMemoryBytes(4 * MIB)));
        upload(socket, 5 * MIB, 0);
        assertTrue(response(socket).startsWith("413 "));
    }

    @Test
    void onlyEach64KibOfAnUploadCountAsProgress() {
        var body = new BodyBytes(new BodyMemory(1 << 20), 1 << 20, -1);
        body.add(new byte[64 << 10], 64 << 10);
        assertTrue(body.takeProgress());
        body.add(new byte[1], 1);
        assertFalse(body.takeProgress());
    }
}
