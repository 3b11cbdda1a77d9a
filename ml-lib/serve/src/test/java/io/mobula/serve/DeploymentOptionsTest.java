package io.mobula.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Emitter;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.serve.core.ScalingRule;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options of a deployment, in Java and in a file. Nothing here is deployed. */
class DeploymentOptionsTest {
    record Query(String word) {}

    public static final class Methods {
        public static String shared(String word) {
            return word;
        }

        public String find(Query query) {
            if (query.word().equals("tea")) throw new IllegalStateException("no tea");
            return query.word();
        }

        public void words(Query query, Emitter<String> out) {}

        public String pair(String first, String second) {
            return first + second;
        }

        public List<String> none() {
            return List.of();
        }

        public List<String> split(String text) {
            return List.of(text);
        }

        public List<String> nested(List<List<String>> lists) {
            return lists.getFirst();
        }

        public InferResponse text(String request) {
            return InferResponse.of();
        }

        public void twice(int number) {}

        public void twice(String text) {}
    }

    @TempDir
    private Path folder;

    private final StringWriter printed = new StringWriter();

    private static Deployment<?> read(String keys) {
        YamlNode.Field entry = YamlParser.parse("serve.yaml", ("api: {" + keys + "}").getBytes(UTF_8))
                .fields()
                .getFirst();
        return new DeploymentReader(Methods.class, Path.of(".")).read(entry.key(), entry.value());
    }

    private int command(String verb, String type, String... names) throws IOException {
        Path file = Files.writeString(folder.resolve("serve.yaml"), "deployments: {api: {class: " + type + "}}");
        List<String> arguments = Stream.concat(Stream.of(verb, file.toString()), Stream.of(names))
                .toList();
        return new ServeCommand().run(arguments, new CommandProvider.Terminal() {
            @Override
            public PrintWriter out() {
                return new PrintWriter(printed);
            }

            @Override
            public PrintWriter err() {
                return out();
            }

            @Override
            public void table(List<String> titles, List<List<String>> rows) {}

            @Override
            public boolean hasCluster() {
                return false;
            }

            @Override
            public Mobula mobula() {
                throw new AssertionError("must not connect");
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get: {/a: pair}             | the form Output pair(Input) or Output pair()
            get: {/a: split}            | The input of GET /a is String
            get-stream: {/a: find}      | the form void find(Input, Emitter<Output>)
            post-stream: {/a: pair}     | the form void pair(Input, Emitter<Output>)
            post: {/a: none}            | the form Output none(Input)
            post: {/a: shared}          | no public method named shared
            post: {/a: twice}           | several public methods named twice
            post-batched: {/a: none}    | the form List<Output> none(List<Input>)
            post-batched: {/a: split}   | the form List<Output> split(List<Input>)
            post-batched: {/a: nested}  | the form List<Output> nested(List<Input>)
            inference: find             | the form InferResponse find(InferRequest)
            inference: text             | the form InferResponse text(InferRequest)
            post: {/-/a: find}          | are reserved
            post: {/v2: find}           | are reserved
            post: {/v2/models: find}    | are reserved
            replicas: 0                 | replicas is 0: it must be at least 1
            shadow: 0                   | shadow is 0 percent
            rollback-on-errors: {share: 1, watch: 1m}    | it must be at least 0 and less than 1
            rollback-on-errors: {share: -0.1, watch: 1m} | it must be at least 0 and less than 1
            autoscale: {min: 1, max: 2, target-ongoing: 0} | it must be a positive number
            autoscale: {min: 1, max: 2, window: 11m}       | it must be from 1 s to 10 min
            """)
    void aWrongKeyIsRefusedWithItsPlace(String keys, String reason) {
        String message = assertThrows(Mistake.class, () -> read(keys)).getMessage();
        assertTrue(message.startsWith("serve.yaml:1:") && message.contains(reason), message);
    }

    @Test
    void theKeysOfAFileSetTheOptionsOfTheirNames() {
        Options options = read("get: {/a: find}, get-stream: {/b: words}, deploy-timeout: 5m,"
                        + " autoscale: {min: 0, max: 4, target-ongoing: 1.5, window: 20s, down-after: 1m}")
                .options();
        assertEquals(Duration.ofMinutes(5), options.deployTimeout);
        assertEquals(
                Optional.of(new ScalingRule(0, 4, new ScalingRule.Goal.Ongoing(1.5), 20_000_000_000L, 60_000_000_000L)),
                options.scaling);
    }

    @Test
    void optionsThatCannotWorkAreRefusedInJava() {
        Deployment<Methods> api = Deployment.of("api", Methods.class);
        Autoscaling scaling = Autoscaling.between(1, 2);
        assertThrows(IllegalArgumentException.class, () -> Deployment.of("a/b", Methods.class));
        assertThrows(IllegalArgumentException.class, () -> api.timeout(Duration.ZERO));
        assertThrows(IllegalArgumentException.class, () -> api.batch(2, Duration.ofMillis(-1)));
        assertThrows(IllegalArgumentException.class, () -> api.file(folder.getRoot()));
        assertThrows(IllegalArgumentException.class, () -> scaling.targetOngoing(Double.POSITIVE_INFINITY));
        assertThrows(IllegalArgumentException.class, () -> scaling.window(Duration.ofMillis(999)));
        for (Class<?> input : List.of(int.class, Query[].class, DayOfWeek.class))
            assertThrows(IllegalArgumentException.class, () -> api.get("/a", input, (_, _) -> 1));
        ModelSignature scalar = ModelSignature.none().input("in", Datatype.FP32);
        assertThrows(IllegalArgumentException.class, () -> api.inferenceBatched(scalar, (_, _) -> InferResponse.of()));
    }

    @Test
    void aNamedMethodThrowsItsOwnException() {
        var find = new NamedMethod(Methods.class, "find");
        assertEquals(
                "no tea",
                assertThrows(IllegalStateException.class, () -> find.answer(new Methods(), new Query("tea")))
                        .getMessage());
    }

    @Test
    void checkAcceptsOnlyAClassThatAReplicaCanCreate() throws IOException {
        assertEquals(0, command("check", Methods.class.getName()));
        assertTrue(printed.toString().endsWith("is valid. Deployments: api.\n"), printed::toString);
        for (Class<?> type : List.of(Number.class, Query.class)) {
            assertEquals(2, command("check", type.getName()));
            assertTrue(
                    printed.toString().contains(type.getName() + " needs a constructor without parameters"),
                    printed::toString);
        }
    }

    @Test
    void runRefusesAnUnknownEntryAndAFileThatNoClientCouldReach() {
        String type = Methods.class.getName();
        assertTrue(assertThrows(IllegalArgumentException.class, () -> command("run", type, "other"))
                .getMessage()
                .endsWith("has only the deployments api"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> command("run", type, "api"))
                .getMessage()
                .startsWith("No client could reach"));
    }
}
