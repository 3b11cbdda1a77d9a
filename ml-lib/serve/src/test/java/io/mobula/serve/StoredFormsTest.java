package io.mobula.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Migration;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.routing.KeyRule;
import io.mobula.serve.routing.KeySource;
import io.mobula.serve.routing.SubmittedRequest;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The records of serving in the folder of a cluster must stay readable. */
class StoredFormsTest {
    /** A snapshot of the controller, an entry of a routing table and blueprints, written by a release without scaling. */
    private static final String EARLIER = """
            019b03830022696f2e6d6f62756c612e73657276652e436f6e74726f6c6c6572536e617073686f7424f028539b01830024696f2e
            6d6f62756c612e73657276652e636f72652e4465706c6f796d656e74537461746553bc5ec90b016d280029696f2e6d6f62756c61
            2e73657276652e636f72652e4465706c6f796d656e74537461746524506c616e8e0e459c03000000000000000200000091012803
            03000000000000000200000000000000000000000028001c696f2e6d6f62756c612e73657276652e636f72652e4261636b6f6666
            5129a9f20000000000000000000000009b0001000000000000000400000000000000010000000000000001050105010583001b69
            6f2e6d6f62756c612e73657276652e5461626c6524456e747279446f09ae830015696f2e6d6f62756c612e73657276652e466163
            7473f1ca78840b016d0b014d28001c696f2e6d6f62756c612e73657276652e4661637473244c696d697473771e139f0100000010
            000000000100000300000020000000130000000000000000404b4c00133c00000000000000000000001378000000000000000000
            00009b0128001a696f2e6d6f62756c612e73657276652e4661637473245061746875aad8f00b022f6d01910091010b0168010583
            001a696f2e6d6f62756c612e73657276652e426c75657072696e74732199a67c0b016d830019696f2e6d6f62756c612e73657276
            652e426c75657072696e74d24e37dc0b014d0b016e0b032829560800000001050105830020696f2e6d6f62756c612e6170692e72
            65736f757263652e5265736f75726365735e0ea87b9001a000008d01aced0005737200256a6176612e7574696c2e436f6c6c6563
            74696f6e7324556e6d6f6469666961626c654d6170f1a5a8fe74f507420200014c00016d74000f4c6a6176612f7574696c2f4d61
            703b78707372001f696f2e6d6f62756c612e776972652e76616c75652e5368656c6c2448656c6400000000000000000200014900
            066e756d62657278700000000001000000
            """;

    /** Facts with each kind of entry, three routes of blueprints and four submitted requests, written by 0.5.0. */
    private static final String WITH_TEXTS = """
            019b08830015696f2e6d6f62756c612e73657276652e4661637473f0109a970b016d0b014d28001c696f2e6d6f62756c612e7365
            7276652e4661637473244c696d697473bfd310360100000010000000000100000300000020000000130000000000000000000000
            00133c000000000000000000000013780000000000000000000000019b0b28001a696f2e6d6f62756c612e73657276652e466163
            7473245061746839e4e0030b042f612062000028030b06474554202f71000128030b07504f5354202f6d010028030b1174797065
            6420505554202f742f7b69647d000028030b0a77686f6c65202a202f77000028030b166f70656e6169202a202f76312f7b706174
            682e2e2e7d000128030b15736572766572202a202f732f7b706174682e2e2e7d000128030b166d6f64656c2d6e616d6520736d61
            6c6c206d6f64656c000028030b122f76322f6d6f64656c732f6d2f696e666572010028030b166b657973206f776e204649454c44
            2075736572206964000028030b12726573706f6e642d6173796e63205054314800009100010383001b696f2e6d6f62756c612e73
            657276652e46616374732452756c65738729dd65010301030103830021696f2e6d6f62756c612e73657276652e526f7574655370
            65632442617463686564d3c1302c0b07504f5354202f6d0e0015696f2e6d6f62756c612e73657276652e4d65646961830019696f
            2e6d6f62756c612e73657276652e426c75657072696e74d24e37dc0b014d0b016e0b03282956060000009b00830020696f2e6d6f
            62756c612e73657276652e526f757465537065632453696e676c65d3c1302c0b07504f5354202f6d0e0183060b22696f2f6d6f62
            756c612f707974686f6e2f73657276652f507974686f6e526f7574650b06616e737765720b0328295606000000010783002a696f
            2e6d6f62756c612e73657276652e526f757465537065632442617463686564496e666572656e6365d07268c90b05696e6665720b
            016d830024696f2e6d6f62756c612e73657276652e696e6665722e4d6f64656c5369676e617475726555f630220b013101070107
            0106830028696f2e6d6f62756c612e73657276652e726f7574696e672e5375626d697474656452657175657374fd2115f60b016d
            0b1177686f6c6520505554202f742f7b69647d863d000000365055540a2f742f373f613d2532300a3d696420370a3a636f6e7465
            6e742d7479706520746578742f706c61696e0a3a782d6120622063780a79010313100e0000000000000000000000830a0b016d0b
            07504f5354202f6d860e746578742f706c61696e0a780a79010313100e0000000000000000000000830a0b016d0b06474554202f
            718603613d31010313100e0000000000000000000000830a0b016d0b022f6186035b315d010313100e0000000000000000000000
            """;

    private static List<?> decoded(String hex) {
        var encoded = new Encoded(HexFormat.of().parseHex(hex.replace("\n", "")), List.of());
        return (List<?>) new ValueCodec(StoredFormsTest.class.getClassLoader()).decode(encoded, RefsPort.NONE);
    }

    @Test
    void theTextsAmongStoredRoutesBecomeFields() {
        var facts = (Facts) decoded(WITH_TEXTS).getFirst();
        assertEquals(
                List.of(
                        new Facts.Path(Samples.jsonRoute("/a b"), false, false),
                        new Facts.Path(RouteKey.of("GET /q", Map.class), false, true),
                        new Facts.Path(RouteKey.of("POST /m", Media.class), true, false),
                        new Facts.Path(RouteKey.of("PUT /t/{id}", Map.class), false, false),
                        new Facts.Path(RouteKey.of("/w", WebRequest.class), false, false),
                        new Facts.Path(RouteKey.OPENAI, false, true),
                        new Facts.Path(RouteKey.ofServer("/s"), false, true)),
                facts.routes());
        assertEquals(List.of("m", "small model"), facts.modelNames());
        assertEquals(new KeyRule(Optional.of(new KeySource(KeySource.Part.FIELD, "user id")), true), facts.keyRule());
        assertEquals(Optional.of(Duration.ofHours(1)), facts.asyncTimeout());
        assertTrue(facts.batchesInference());
    }

    @Test
    void theRoutesOfStoredBlueprintsGetKeys() {
        List<?> values = decoded(WITH_TEXTS);
        var ofJava = (RouteSpec.Batched) values.get(1);
        assertEquals(new RouteSpec.Batched(RouteKey.of("POST /m", Media.class), Media.class, ofJava.body()), ofJava);
        assertEquals(WebRequest.class, ((RouteSpec.Single) values.get(2)).input(), "the route of a Python class");
        assertEquals("m", ((RouteSpec.BatchedInference) values.get(3)).model());
    }

    @Test
    void storedSubmittedRequestsAreOpened() {
        List<String> requests = decoded(WITH_TEXTS).stream()
                .skip(4)
                .map(stored -> ((SubmittedRequest) stored).content().request().toWebRequest())
                .map(request -> "%s?%s %s %s %s"
                        .formatted(
                                request,
                                request.rawQuery(),
                                request.pathParameters(),
                                request.headers(),
                                new String(request.body(), UTF_8)))
                .toList();
        assertEquals(
                List.of(
                        "PUT /t/7?a=%20 {id=7} {content-type=[text/plain], x-a=[b c]} x\ny",
                        "POST /m? {} {content-type=[text/plain]} x\ny", "GET /q?a=1 {} {} ", "POST /a? {} {} [1]"),
                requests);
    }

    @Test
    void recordsOfAnEarlierReleaseKeepTheirMeaning() {
        List<?> values = decoded(EARLIER);
        DeploymentState state =
                ((ControllerSnapshot) values.get(0)).deployments().getFirst();
        assertEquals(Optional.of(new DeploymentState.Plan(3, 2)), state.served());
        assertFalse(state.updating());
        Facts facts = ((Table.Entry) values.get(1)).facts();
        assertEquals(Optional.of("h"), facts.tokenHash());
        assertEquals(List.of(new Facts.Path(Samples.jsonRoute("/m"), true, false)), facts.routes());
        assertFalse(facts.limits().batchPaced());
        assertEquals(SentFiles.NONE, ((Blueprints) values.get(2)).files());
    }

    @Test
    void theKeptValuesOfStoredBlueprintsBecomeRefs() {
        var kept = new Blueprint("M", "n", "()V", 6, Arrays.asList(new Blueprint.Kept("weights"), null, 7));
        var route = new RouteSpec.Single(Samples.jsonRoute("/m"), String.class, kept);
        var stored = new Blueprints(
                "m",
                kept,
                List.of(route),
                ((Blueprints) decoded(EARLIER).get(2)).each(),
                1,
                SentFiles.NONE,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var today = (Blueprints) Migration.get().withRefs(stored, mobula);
            assertEquals(
                    List.of("weights", "weights"),
                    today.refs().stream().map(ObjectRef::get).toList());
            assertEquals(Arrays.asList(null, 7), today.factory().captured().subList(1, 3));
        }
    }

    /** The compiler derives a lambda's name from the signature of its method and from the variables that it captures. */
    @Test
    void theFactoriesOfStoredActorsKeepTheirNames() {
        List<String> names = Stream.of(Serving.class, Starter.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .map(Method::getName)
                .toList();
        for (String stored : List.of(
                "lambda$deploy$72a225c8$1",
                "lambda$starter$61d7c890$1",
                "lambda$http$e157c194$1",
                "lambda$on$888dcfcc$1",
                "lambda$start$1a3a044d$1")) assertTrue(names.contains(stored), stored + " is not among " + names);
    }
}
