package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Inference requests that name a version of the model or a time limit, on an embedded node. */
@Timeout(120)
class NamedVersionsTest extends ServeFixture {
    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
    }

    private Deployment<Adder> model(String version) {
        return serve.deployment("m", Adder.class)
                .inference(
                        ModelSignature.none().version(version),
                        (adder, _) -> InferResponse.of(Tensor.int32(
                                "y",
                                new long[] {1},
                                adder.add(new Adder.Point(0, 0)).version())));
    }

    /** The versions of the objects that answer, and the statuses of errors. */
    private Set<String> answering(String model) throws Exception {
        var seen = new HashSet<String>();
        for (int i = 0; i < 40; i++) {
            String answer = answer("/v2/models/" + model + "/infer", "{}");
            seen.add(
                    answer.startsWith("200")
                            ? answer.replaceAll(".*data\":\\[(\\d+).*", "$1")
                            : answer.substring(0, 3));
        }
        return seen;
    }

    @Test
    void aCanaryAnswersItsOwnVersionAndNoOther() throws Exception {
        model("a").deploy(() -> new Adder(1));
        model("b").canary(50).deploy(() -> new Adder(2));
        assertEquals(Set.of("1"), answering("m/versions/a"));
        assertEquals(Set.of("2"), answering("m/versions/b"));
        assertEquals(Set.of("1", "2"), answering("m"));
        assertTrue(send(at("/v2/models/m").build()).body().contains("\"versions\":[\"a\",\"b\"]"));
        assertTrue(answer("/v2/repository/index", "{\"ready\":true}").contains("\"b\""));
        serve.promote("m");
        assertEquals(Set.of("404"), answering("m/versions/a"));
        assertEquals(Set.of("2"), answering("m/versions/b"));
    }

    @Test
    void aCanaryOfTheSameModelVersionSharesItsRequestsAndAShadowAnswersNone() throws Exception {
        model("a").deploy(() -> new Adder(1));
        model("a").canary(50).deploy(() -> new Adder(2));
        assertEquals(Set.of("1", "2"), answering("m/versions/a"));
        model("b").shadow(100).deploy(() -> new Adder(3));
        assertEquals(Set.of("1"), answering("m/versions/a"));
        assertEquals(Set.of("404"), answering("m/versions/b"));
    }

    @Test
    void bothVersionsOfAnUnfinishedUpdateAnswerTheirOwnRequests() throws Exception {
        model("a").replicas(2).deploy(() -> new Adder(1));
        Adder.GATE.release(); // for one of the two new replicas
        Deployment<Adder> next = model("b").replicas(2);
        var update = CompletableFuture.runAsync(
                () -> next.deploy(NamedVersionsTest::afterTheGate), Thread::startVirtualThread);
        until(() -> send(at("/v2/models/m/versions/b/ready").build()).statusCode() == 200);
        assertEquals(Set.of("1"), answering("m/versions/a"));
        assertEquals(Set.of("2"), answering("m/versions/b"));
        Adder.GATE.release();
        update.get();
    }

    private static Adder afterTheGate() throws InterruptedException {
        var adder = new Adder(2);
        var _ = adder.gated(new Adder.Point(0, 0));
        return adder;
    }

    @Test
    void theTimeoutOfARequestEndsIt() throws Exception {
        serve.deployment("m", Adder.class)
                .inference((adder, _) -> {
                    var _ = adder.gated(new Adder.Point(0, 0));
                    return InferResponse.of();
                })
                .deploy(() -> new Adder(1));
        String answer = answer("/v2/models/m/infer", "{\"parameters\":{\"timeout\":50000}}");
        assertTrue(answer.startsWith("504") && answer.contains("within 50 ms"), answer);
    }
}
