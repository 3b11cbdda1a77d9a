package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Batches across clients for the inference protocol. */
@ExtendWith(ErrorLog.class)
class InferenceBatchesTest extends ServeFixture {
    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
    }

    /** Returns its inputs, and refuses a negative number. */
    private static InferResponse echo(InferRequest request) {
        for (int number : request.input("n").ints()) if (number < 0) throw new BadRequest(number + " is negative");
        return new InferResponse(request.parameters(), List.of(request.input("s"), request.input("n")));
    }

    private static String request(Random random, int id) {
        int rows = random.nextInt(4);
        int width = 1 + random.nextInt(2);
        var inputs = new ArrayList<>(List.of(
                "{\"name\":\"n\",\"datatype\":\"%s\",\"shape\":[%d,%d],\"data\":%s}"
                        .formatted(
                                random.nextInt(5) == 0 ? "INT16" : "INT32",
                                rows,
                                width,
                                random.ints((long) rows * width, -2, 50).boxed().toList()),
                "{\"name\":\"s\",\"datatype\":\"BYTES\",\"shape\":[%d],\"data\":%s}"
                        .formatted(
                                rows,
                                random.ints(rows, 0, 9)
                                        .mapToObj(length -> '"' + "é".repeat(length) + '"')
                                        .toList())));
        Collections.shuffle(inputs, random);
        if (random.nextInt(20) == 0) return "{\"inputs\":" + id;
        return "{\"id\":\"%d\",\"parameters\":{\"p\":%d},\"inputs\":%s}".formatted(id, random.nextInt(2), inputs);
    }

    private static List<String> answers(InferenceRoute route, List<String> requests) throws InterruptedException {
        List<InferCalls.Call> calls = requests.stream()
                .map(text -> text.getBytes(UTF_8))
                .map(body -> new InferCalls.Call(OptionalInt.of(body.length), body))
                .toList();
        return new InferCalls(route, Repeat.ALLOWED)
                .answer(calls).stream()
                        .map(answer -> answer.status() + " " + new String(answer.body(), UTF_8))
                        .toList();
    }

    @Test
    void eachClientGetsTheAnswerThatItWouldGetAlone() throws Exception {
        var random = new Random(87);
        List<String> requests =
                IntStream.range(0, 300).mapToObj(id -> request(random, id)).toList();
        var ids = new ArrayList<String>();
        JsonRoute.Applied model = input -> {
            ids.add(((InferRequest) input).id());
            return echo((InferRequest) input);
        };
        List<String> alone = answers(new InferenceRoute("m", ModelSignature.none(), model, false), requests);
        assertEquals(0, Collections.frequency(ids, ""));
        assertEquals(alone, answers(new InferenceRoute("m", ModelSignature.none(), model, true), requests));
        assertTrue(ids.contains(""), "some requests were joined");
        assertTrue(alone.stream().filter(answer -> answer.startsWith("200")).count() > 200);
        assertTrue(alone.stream().anyMatch(answer -> answer.contains("is negative")));
    }

    private static String numbers(int... values) {
        return "{\"inputs\":[{\"name\":\"n\",\"datatype\":\"INT32\",\"shape\":[%d],\"data\":%s}]}"
                .formatted(values.length, IntStream.of(values).boxed().toList());
    }

    @Test
    void aModelWhoseOutputHasOtherRowsFailsEvenAlone() throws Exception {
        var sum = new InferenceRoute(
                "m", ModelSignature.none(), _ -> InferResponse.of(Tensor.int32("sum", new long[] {1}, 3)), true);
        String answer = answers(sum, List.of(numbers(1, 2))).getFirst();
        assertOnlyLogged("[1] for inputs with 2 rows", answer);
        assertThrows(
                IllegalArgumentException.class,
                () -> serve.deployment("m", Adder.class)
                        .inferenceBatched(ModelSignature.none().input("n", Datatype.INT32, 3), Adder::infer));
    }

    @Test
    void requestsOfSeveralClientsShareOneCall() throws Exception {
        serve.deployment("m", Adder.class)
                .batch(3, Duration.ofMinutes(1))
                .inferenceBatched(ModelSignature.none().input("n", Datatype.INT32, -1), (_, request) -> {
                    Tensor all = request.input("n");
                    return new InferResponse(Map.of("rows", all.elements()), List.of(all));
                })
                .deploy(() -> new Adder(1));
        List<String> answers = Stream.of(numbers(1, 2), "{\"inputs\":[]}", numbers(3))
                .map(body -> sendAsync("/v2/models/m/infer", body))
                .toList()
                .stream()
                .map(sent -> sent.join().statusCode() + " " + sent.join().body())
                .toList();
        assertTrue(answers.get(0).contains("\"rows\":3") && answers.get(0).contains("[1,2]"), answers::toString);
        assertTrue(answers.get(1).startsWith("400"), answers::toString);
        assertTrue(answers.get(2).contains("\"rows\":3") && answers.get(2).contains("\"data\":[3]"), answers::toString);
    }
}
