package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.TaskFailedException;
import io.mobula.serve.Adder.Point;
import io.mobula.serve.Adder.Sum;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Requests over HTTP and through handles, with their answers. */
abstract class RequestContract extends ServeFixture {
    private static final int FIFTY_MEGABYTES = 50 << 20;

    @Test
    void answersJsonWithWhatTheRouteGives() throws Exception {
        adder().deploy(() -> new Adder(1));
        assertEquals("200 {\"sum\":3.5,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2.5}"));
    }

    @Test
    void saysWhatIsWrongWithAnInput() throws Exception {
        adder().deploy(() -> new Adder(1));
        String malformed = answer("/add", "{\"x\":1,\n \"y\":}");
        assertTrue(malformed.startsWith("400 {\"error\":\"Malformed JSON at line 2, column 6:"), malformed);
        String type = answer("/add", "{\"x\":\"one\",\"y\":2}");
        assertTrue(type.startsWith("400 {\"error\":\"Field \\\"x\\\" at line 1, column 6 does not fit: "), type);
        assertFalse(type.contains("io.mobula"), type);
        String missing = answer("/add", "{\"x\":1}");
        assertTrue(missing.startsWith("400 ") && missing.contains("\\\"y\\\""), missing);
        String unknown = answer("/add", "{\"x\":1,\"y\":2,\"z\":3}");
        assertTrue(
                unknown.startsWith("400 ") && unknown.contains("Field \\\"z\\\"") && unknown.contains("[x, y]"),
                unknown);
        String refused = answer("/add", "{\"x\":1,\"y\":-2}");
        assertTrue(refused.startsWith("400 ") && refused.contains("y is -2.0: it must not be negative"), refused);
        assertTrue(answer("/add", "").startsWith("400 "));
        assertTrue(answer("/add", "null").startsWith("400 "));
        assertTrue(answer("/add", "{\"x\":1,\"y\":2}{").startsWith("400 "));
    }

    @Test
    void refusesUnknownPathsMethodsAndMediaTypes() throws Exception {
        adder().deploy(() -> new Adder(1));
        assertEquals(404, send(post("/nothing", "{}")).statusCode());
        HttpResponse<String> get = send(at("/add").GET().build());
        assertEquals(405, get.statusCode());
        assertEquals("POST", get.headers().firstValue("Allow").orElseThrow());
        assertEquals(
                415,
                send(at("/add")
                                .POST(HttpRequest.BodyPublishers.ofString("x=1"))
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .build())
                        .statusCode());
        assertEquals(
                "{\"/add\":\"adder\",\"/fail\":\"adder\",\"/gated\":\"adder\",\"/many\":\"adder\"}",
                send(at("/-/routes").build()).body());
    }

    @Test
    void aFailureOfUserCodeIsReportedWithAnIdAndWithoutItsText() throws Exception {
        adder().deploy(() -> new Adder(1));
        HttpResponse<String> response = send(post("/fail", "{\"x\":1,\"y\":2}"));
        String id = response.headers().firstValue("X-Error-Id").orElseThrow();
        assertEquals(500, response.statusCode());
        assertEquals(
                "{\"error\":\"The request failed (error id " + id + ")\"}",
                response.body().replaceFirst("; on a cluster, see `mobula logs actor-\\w+`", ""));
    }

    @Test
    void handlesCallTheObjectAndThrowItsExceptions() {
        Handle<Adder> handle = adder().deploy(() -> new Adder(1));
        assertEquals(new Sum(3, 1), handle.call(a -> a.add(new Point(1, 2))).get());
        assertEquals(
                6.0,
                handle.call(a -> a.add(new Point(1, 2))).map(s -> s.sum() * 2).get());
        var failure = assertThrows(
                TaskFailedException.class,
                () -> handle.call(a -> a.fail(new Point(1, 2))).get());
        assertInstanceOf(IllegalStateException.class, failure.getCause());
        Handle<Adder> again = serve.handle("adder", Adder.class);
        assertEquals(new Sum(3, 1), again.call(a -> a.add(new Point(1, 2))).get());
    }

    @Test
    void requestsOfManyConnectionsShareABatch() throws Exception {
        adder().batch(8, Duration.ofSeconds(20)).deploy(() -> new Adder(1));
        var answers = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        for (int i = 0; i < 7; i++) answers.add(sendAsync("/many", "{\"x\":" + i + ",\"y\":0}"));
        answers.add(sendAsync("/many", "{\"x\":false}"));
        for (int i = 0; i < 7; i++) {
            assertEquals(
                    "{\"sum\":" + i + ".0,\"version\":7}",
                    answers.get(i).get(20, TimeUnit.SECONDS).body());
        }
        assertEquals(400, answers.get(7).get(20, TimeUnit.SECONDS).statusCode());
    }

    @Test
    void healthSaysWhetherRequestsCanBeAnswered() throws Exception {
        assertEquals(503, send(at("/-/healthz").build()).statusCode());
        serve.deployment("caf", Adder.class)
                .post("/caf\u00e9 1", Point.class, Adder::add)
                .deploy(() -> new Adder(1));
        assertEquals("{\"status\":\"ok\"}", send(at("/-/healthz").build()).body());
        assertEquals("{\"live\":true}", send(at("/v2/health/live").build()).body());
        assertEquals("{\"ready\":true}", send(at("/v2/health/ready").build()).body());
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/caf%C3%A9%201", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void speaksTheOpenInferenceProtocol() throws Exception {
        adder().deploy(() -> new Adder(1));
        assertEquals(200, send(at("/v2/health/live").build()).statusCode());
        assertEquals(200, send(at("/v2/health/ready").build()).statusCode());
        assertTrue(send(at("/v2").build()).body().contains("binary_tensor_data"));
        assertEquals(
                "{\"name\":\"adder\",\"versions\":[\"7\"],\"platform\":\"mobula\",\"inputs\":[{\"name\":\"in\",\"datatype\":\"FP32\",\"shape\":[-1]}],\"outputs\":[{\"name\":\"out\",\"datatype\":\"FP32\",\"shape\":[-1]}]}",
                send(at("/v2/models/adder").build()).body());
        assertEquals(200, send(at("/v2/models/adder/versions/7/ready").build()).statusCode());
        assertEquals(404, send(at("/v2/models/adder/versions/8/ready").build()).statusCode());
        assertEquals(404, send(at("/v2/models/nothing").build()).statusCode());
        assertEquals(
                "200 {\"model_name\":\"adder\",\"model_version\":\"7\",\"id\":\"a\",\"outputs\":[{\"name\":\"out\",\"datatype\":\"FP32\",\"shape\":[2],\"data\":[2.0,5.0]}]}",
                answer(
                        "/v2/models/adder/infer",
                        "{\"id\":\"a\",\"inputs\":[{\"name\":\"in\",\"shape\":[2],\"datatype\":\"FP32\",\"data\":[1,2.5]}]}"));
        String shape = answer(
                "/v2/models/adder/infer",
                "{\"inputs\":[{\"name\":\"in\",\"shape\":[3],\"datatype\":\"FP32\",\"data\":[1,2.5]}]}");
        assertTrue(shape.startsWith("400 ") && shape.contains("Tensor \\\"in\\\" of shape [3]"), shape);
    }

    @Test
    void fiftyMegabytesOfTensorComeBackDoubled() throws Exception {
        adder().deploy(() -> new Adder(1));
        int count = FIFTY_MEGABYTES / Float.BYTES;
        byte[] head = ("{\"inputs\":[{\"name\":\"in\",\"shape\":[" + count
                        + "],\"datatype\":\"FP32\",\"parameters\":{\"binary_data_size\":" + FIFTY_MEGABYTES
                        + "}}],\"parameters\":{\"binary_data_output\":true}}")
                .getBytes(StandardCharsets.UTF_8);
        ByteBuffer body = ByteBuffer.allocate(head.length + FIFTY_MEGABYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(head);
        body.putFloat(head.length + FIFTY_MEGABYTES - Float.BYTES, 21);
        HttpResponse<byte[]> response = http.send(
                at("/v2/models/adder/infer")
                        .header("Inference-Header-Content-Length", Integer.toString(head.length))
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body.array()))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        assertEquals(200, response.statusCode());
        ByteBuffer answer = ByteBuffer.wrap(response.body()).order(ByteOrder.LITTLE_ENDIAN);
        assertEquals(42, answer.getFloat(answer.limit() - Float.BYTES));
    }

    @Test
    void fiftyMegabytesOfTheWrongShapeAreRefusedWithTheReason() throws Exception {
        adder().deploy(() -> new Adder(1));
        String text = "x".repeat(FIFTY_MEGABYTES);
        String refused = answer("/add", "{\"x\":\"" + text + "\",\"y\":2}");
        assertTrue(refused.startsWith("400 {\"error\":"), () -> refused.substring(0, Math.min(300, refused.length())));
        assertTrue(refused.length() < 2_000, "the answer does not repeat the body");
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void statusShowsTrafficAndReplicas() throws Exception {
        // Without retries no request runs twice, so the counts are exact.
        Handle<Adder> handle = adder().replicas(2).maxRetries(0).deploy(() -> new Adder(1));
        for (int i = 0; i < 50; i++) answer("/add", "{\"x\":1,\"y\":2}");
        answer("/fail", "{\"x\":1,\"y\":2}");
        until(() -> handle.status().traffic().requests() == 51);
        ServeStatus.DeploymentStatus status = handle.status();
        assertEquals(1, status.traffic().errors());
        assertEquals(2, status.replicas().size());
        assertTrue(status.routes().contains("POST /many (batched)"));
        String printed = Serve.status(mobula).orElseThrow().print();
        assertTrue(printed.contains("adder  RUNNING") && printed.contains("replicas 2/2"), printed);
    }
}
