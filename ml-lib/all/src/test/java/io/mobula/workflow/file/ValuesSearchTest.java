package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.log.Digests;
import io.mobula.trigger.exec.Webhooks;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.SecretUses;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.cli.HiddenStepOutput;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends generated values along generated chains of steps, with secrets set, and expects them unchanged. A longer search:
 * {@code -Dtests.values.seeds=500 -Dtests.values.first=1000}.
 */
@Tag("pipeline")
class ValuesSearchTest extends FileTests {
    private static final long FIRST = Long.getLong("tests.values.first", 0);
    private static final long SEEDS = Long.getLong("tests.values.seeds", 20);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String WORD = "canary\\\"é";
    private static final String HOOK_KEY = "key of the hook";

    private static final List<ZoneId> ZONES = List.of(
            ZoneId.of("UTC"),
            ZoneId.of("Europe/Berlin"),
            ZoneId.of("America/St_Johns"),
            ZoneId.of("Australia/Lord_Howe"),
            ZoneId.of("Pacific/Kiritimati"));

    /** Sizes around the limits for inline values, pipes and the heap. */
    private static final List<Integer> SIZES = List.of(0, 1, 100, 4_096, 16 << 10, 64 << 10, 1 << 20, 3 << 20);

    private static final List<String> PIECES = List.of(
            "5432",
            WORD,
            " ",
            "\t",
            "\n",
            "\r\n",
            "\r",
            "'",
            "\"",
            "\\",
            "$HOME",
            "${{ run.id }}",
            "%41",
            "+",
            "&=?#/",
            "***",
            "-n",
            "null",
            "007",
            "1e3",
            "2026-03-29",
            "é",
            "€",
            "😀",
            "\ufeff",
            "\ufffd",
            "\u2028",
            "\u0085",
            "\u001b[0m",
            "x");

    /** Instants near the changes of the clocks in those zones, and near midnight. */
    private static final List<String> INSTANTS = List.of(
            "2026-03-29T01:00:00Z",
            "2026-10-25T01:00:00Z",
            "2026-11-01T04:30:00Z",
            "2026-04-04T15:00:00Z",
            "2025-12-31T23:00:00Z",
            "2028-02-29T10:00:00Z");

    /**
     * A step that passes a value on.
     *
     * @param step its YAML, in which IN stands for the value
     * @param out the expression for the value afterwards, in which STEP stands for the step
     */
    record Way(String step, String out) {}

    static final List<Way> WAYS_OF_BYTES = List.of(
            new Way("{command: [cat, in], write: {in: IN}, secrets: {A: port}}", "STEP"),
            new Way("{command: [mv, in, out], write: {in: IN}, outputs: [out]}", "STEP.files.out"),
            new Way("{http: {url: URL/plain, body: IN, secrets: {Key: port}}}", "STEP"),
            new Way("{http: {url: URL/gzip, body: IN, headers: {Reply-Type: text/plain; charset=UTF-16}}}", "STEP"),
            new Way("{value: IN}", "STEP"),
            new Way("{value: {list: [IN]}}", "STEP.list[0]"),
            new Way("{for-each: [IN], steps: {inner: {value: '${{ item }}'}}}", "STEP[0]"),
            new Way("{steps: {inner: {shell: 'cat <in', write: {in: IN}}}}", "STEP"));

    /** These keep the type of a JSON value. */
    private static final List<Way> WAYS_OF_JSON = List.of(
            new Way("{command: [cat, in], write: {in: {v: IN}}, secrets: {A: port, B: word}}", "STEP.json.v"),
            new Way("{command: [mv, in, out], write: {in: [IN]}, outputs: [out]}", "STEP.files.out.json[0]"),
            new Way("{http: {url: URL/deflate, json: {v: IN}}}", "STEP.json.v"),
            new Way("{workflow: inner.yaml, input: {v: IN}}", "STEP"),
            new Way("{for-each: [IN], steps: {inner: {value: '${{ item }}'}}}", "STEP[0]"));

    /** These turn a value into its text. Output files and answers keep their last line end. */
    private static final List<Way> WAYS_OF_TEXT = List.of(
            new Way("{shell: 'printf %s \"$V\" >out', env: {V: IN}, outputs: [out]}", "STEP.files.out.text"),
            new Way("{command: [sh, -c, 'printf %s \"$1\" >out', name, IN], outputs: [out]}", "STEP.files.out.text"),
            new Way("{command: [mv, in, out], write: {in: IN}, outputs: [out]}", "STEP.files.out.text"),
            new Way("{http: {url: 'URL/query?v=BARE'}}", "STEP.text"),
            new Way("{http: {url: URL/gzip, body: IN}}", "STEP.text"));

    private enum Kind {
        TEXT,
        INTEGER,
        NUMBER,
        TIME,
        DATE
    }

    private enum Entrance {
        INPUT,
        SIGNAL,
        WEBHOOK,
        FILE
    }

    private Mobula mobula;
    private EchoServer server;

    @BeforeEach
    void open() throws IOException {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        server = new EchoServer(folder);
        Map.of("port", "5432", "word", WORD, "hook", HOOK_KEY).forEach(mobula.secrets()::set);
        write(
                "inner.yaml",
                "name: inner\nzone: Asia/Kathmandu\ninputs: {v: any}\nsteps: {same: {value: '${{ input.v }}'}}");
    }

    @AfterEach
    void close() throws ReflectiveOperationException {
        mobula.close();
        server.close();
        SecretUses.forgetSecrets();
    }

    @Test
    void bytesArriveUnchanged() throws IOException {
        searchBytes(FIRST, SEEDS);
    }

    @Test
    void textsNumbersAndTimesArriveUnchanged() {
        searchValues(FIRST, SEEDS);
    }

    /** Each kind comes through each entrance ten times, in varying zones. */
    @Test
    @Tag("drill")
    @Tag("slow")
    void manyMoreValuesArriveUnchanged() throws IOException {
        searchValues(FIRST + SEEDS, 200);
        searchBytes(FIRST + SEEDS, 40);
    }

    private void searchBytes(long first, long count) throws IOException {
        for (long seed = first; seed < first + count; seed++) {
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            byte[] bytes = bytes(random, Math.max(0, SIZES.get((int) (seed % SIZES.size())) + random.nextInt(-1, 2)));
            Path source = Files.write(folder.resolve("source"), bytes);
            String file = "name: bytes\ndefaults: {retry: 0}\nsteps:\n"
                    + "  s0: {command: [cp, '" + source + "', out], outputs: [out], secrets: {A: port, B: word}}\n"
                    + chain("steps.s0.files.out", pick(random, WAYS_OF_BYTES, 3), server);
            try (var _ = new HiddenStepOutput()) {
                Object result = Workflows.on(mobula).start(load(file), Map.of()).result(LIMIT);
                assertArrayEquals(bytes, Data.content(result).orElseThrow().bytes(), "seed " + seed + "\n" + file);
            }
        }
        assertEquals(List.of(), SecretUses.filesWith(WORD, folder.resolve("mobula")));
    }

    private void searchValues(long first, long count) {
        LongStream.range(first, first + count).forEach(seed -> {
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            Kind kind = Kind.values()[(int) (seed % Kind.values().length)];
            Entrance entrance = Entrance.values()[(int) (seed % Entrance.values().length)];
            Object value = value(random, kind);
            String json = JsonMapper.shared().writeValueAsString(value);
            var ways = new ArrayList<>(pick(random, WAYS_OF_JSON, 2));
            boolean becomesText = random.nextBoolean();
            ways.addAll(pick(random, becomesText ? WAYS_OF_TEXT : WAYS_OF_JSON, 2));
            String name = "values-" + seed;
            String file = head(name, pick(random, ZONES, 1).getFirst(), kind, entrance, json)
                    + chain("steps.s0", ways, server);
            String where = "seed " + seed + ", value " + json + "\n" + file;
            Object result;
            try (var _ = new HiddenStepOutput()) {
                result = Data.plain(run(name, file, entrance, json));
            } catch (RuntimeException failure) {
                throw new AssertionError(where, failure);
            }
            assertEquals(becomesText || value instanceof String, result instanceof String, where);
            if (kind == Kind.TIME)
                assertEquals(OffsetDateTime.parse(value.toString()), OffsetDateTime.parse(result.toString()), where);
            else if (value instanceof String) assertEquals(value, result, where);
            else assertEquals(exact(value), exact(result), where);
        });
    }

    private static BigDecimal exact(Object number) {
        return new BigDecimal(number.toString()).stripTrailingZeros();
    }

    /** The beginning of a file, up to the step {@code s0} that has the value. */
    private static String head(String name, ZoneId zone, Kind kind, Entrance entrance, String json) {
        String type = kind.name().toLowerCase(Locale.ROOT);
        String inputs = "inputs: {v: " + type + "}\n";
        String fromInput = "steps:\n  s0: {value: '${{ input.v }}'}\n";
        return "name: " + name + "\nzone: " + zone + "\ndefaults: {retry: 0}\n"
                + switch (entrance) {
                    case INPUT -> inputs + fromInput;
                    case WEBHOOK -> inputs + "triggers: {hook: {webhook: hook}}\n" + fromInput;
                    case SIGNAL -> "steps:\n  s0: {signal: {type: " + type.replaceFirst("time|date", "text") + "}}\n";
                    case FILE -> "steps:\n  s0: {value: " + yaml(json) + "}\n";
                };
    }

    /** JSON is YAML, but for the characters that YAML wants escaped, and the signs that begin an expression. */
    private static String yaml(String json) {
        return json.replace("${{", "$${{")
                .replace("\ufeff", "\\ufeff")
                .replace("\u2028", "\\u2028")
                .replace("\u0085", "\\u0085");
    }

    /** The steps that follow {@code s0}, and the result. */
    static String chain(String first, List<Way> ways, EchoServer server) {
        var text = new StringBuilder();
        String value = first;
        for (int i = 1; i <= ways.size(); i++) {
            Way way = ways.get(i - 1);
            String step = way.step().replace("IN", "'BARE'").replace("BARE", "${{ " + value + " }}");
            text.append("  s" + i + ": " + step.replace("URL", server.url()) + "\n");
            value = way.out().replace("STEP", "steps.s" + i);
        }
        return text + "result: ${{ " + value + " }}\n";
    }

    private Object run(String name, String file, Entrance entrance, String json) {
        Printed applied = command(() -> mobula, "apply", write("w.yaml", file));
        assertEquals(0, applied.exitCode(), applied.err() + file);
        RunClient client = RunClient.of(mobula);
        String input = entrance == Entrance.INPUT || entrance == Entrance.WEBHOOK ? "{\"v\": " + json + "}" : "{}";
        if (entrance == Entrance.WEBHOOK) {
            byte[] body = input.getBytes(UTF_8);
            String signature = "sha256=" + Digests.hex(Digests.hmac(HOOK_KEY.getBytes(UTF_8), body));
            var _ = new Webhooks(client)
                    .receive(
                            name + ".hook",
                            header -> Optional.of(signature).filter(_ -> header.equals("X-Hub-Signature-256")),
                            body);
        } else {
            var _ = new RegisteredWorkflows(client).start(name, input, Optional.empty());
        }
        String id = name + "-1";
        if (entrance == Entrance.SIGNAL) {
            var ignored = new PrintWriter(Writer.nullWriter());
            assertEquals(
                    0,
                    new RunsCommand()
                            .run(List.of("signal", id, "s0", json), new TextTerminal(ignored, ignored, mobula)));
        }
        return Objects.requireNonNull(
                Workflows.on(mobula).find(id).orElseThrow().result(LIMIT));
    }

    private static Object value(Random random, Kind kind) {
        ZonedDateTime time = Instant.parse(pick(random, INSTANTS, 1).getFirst())
                .plusSeconds(random.nextInt(-4, 4) * 1_800L)
                .plusNanos(random.nextBoolean() ? 0 : random.nextInt(1_000_000_000))
                .atZone(pick(random, ZONES, 1).getFirst());
        return switch (kind) {
            case TEXT -> String.join("", pick(random, PIECES, random.nextInt(12)));
            case INTEGER ->
                pick(random, List.of(0L, 154321L, Long.MIN_VALUE, (1L << 53) + 1, random.nextLong()), 1)
                        .getFirst();
            case NUMBER ->
                new BigDecimal(new BigInteger(random.nextInt(1, 200), random), random.nextInt(-120, 160))
                        .multiply(BigDecimal.valueOf(random.nextBoolean() ? 1 : -1));
            case TIME -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
            case DATE -> time.toLocalDate().toString();
        };
    }

    /** Noise or text, with a secret somewhere in it and white space at its end. */
    private static byte[] bytes(Random random, int size) {
        byte[] bytes = new byte[size];
        if (random.nextBoolean()) random.nextBytes(bytes);
        else for (int i = 0; i < size; i++) bytes[i] = (byte) "ab \t\r\n,0".charAt(random.nextInt(8));
        byte[] secret = pick(random, List.of("5432", WORD, ""), 1).getFirst().getBytes(UTF_8);
        if (size > secret.length) {
            System.arraycopy(secret, 0, bytes, random.nextInt(size - secret.length), secret.length);
            bytes[size - 1] = (byte) "\n\t \0".charAt(random.nextInt(4));
        }
        return bytes;
    }

    private static <T> List<T> pick(Random random, List<T> from, int count) {
        return random.ints(count, 0, from.size()).mapToObj(from::get).toList();
    }
}
