package io.mobula.controlapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.workflow.file.WorkflowCommand;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.file.WorkflowFileException;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The schema of workflow files agrees with their reader. It is tested here because this module has the validator. */
class WorkflowSchemaTest {
    private static final Path ROOT = Files.exists(Path.of("docs")) ? Path.of("") : Path.of("../..");
    private static final Schema SCHEMA =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(printedSchema());

    private record TextTerminal(PrintWriter out, PrintWriter err) implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> rows) {}

        @Override
        public Mobula mobula() {
            throw new AssertionError("must not connect");
        }
    }

    @TempDir
    private Path folder;

    private static String printedSchema() {
        var text = new StringWriter();
        new WorkflowCommand().run(List.of("schema"), new TextTerminal(new PrintWriter(text), new PrintWriter(text)));
        return text.toString();
    }

    private static List<?> errors(Path file) throws IOException {
        Object data =
                YamlParser.parse(file.toString(), Files.readAllBytes(file)).data();
        return SCHEMA.validate(JsonMapper.shared().writeValueAsString(data), InputFormat.JSON);
    }

    private static void assertValidForBoth(Path file) throws IOException {
        assertFalse(WorkflowFile.load(file).graph().nodes().isEmpty());
        assertEquals(List.of(), errors(file), file.toString());
    }

    private Path fileWith(String part) throws IOException {
        Files.writeString(folder.resolve("a.sh"), "true");
        Files.writeString(folder.resolve("inner.yaml"), "{name: inner, inputs: {n: integer}, steps: {a: {sleep: 1s}}}");
        String rest = part.startsWith("{") ? "steps: {s: " + part + "}" : "steps: {s: {sleep: 1s}}\n" + part;
        return Files.writeString(folder.resolve("w.yaml"), "name: job\n" + rest);
    }

    @Test
    void allExamplesAreValid() throws IOException {
        try (Stream<Path> all = Files.walk(ROOT.resolve("examples/files"))) {
            List<Path> files =
                    all.filter(file -> file.toString().endsWith(".yaml")).toList();
            assertTrue(files.size() >= 4, files::toString);
            for (Path file : files) assertValidForBoth(file);
        }
    }

    @Test
    void theYamlOfTheManualIsFromTheExamples() throws IOException {
        var examples = new StringBuilder();
        for (String name : List.of("report.yaml", "refund.yaml", "release.yaml", "sales/sales.yaml"))
            examples.append(Files.readString(ROOT.resolve("examples/files").resolve(name)));
        String page = Files.readString(ROOT.resolve("docs/workflow-files.md"));
        // The files from this heading on stand only in the manual.
        String[] parts = page.substring(0, page.indexOf("\n## Loops\n")).split("```yaml\n", -1);
        assertTrue(parts.length > 1);
        for (int i = 1; i < parts.length; i++) {
            String block = parts[i].substring(0, parts[i].indexOf("```"));
            assertTrue(examples.indexOf(block) >= 0, block);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{command: date, cpus: 0.5, gpus: 1, memory: 1GiB, resources: {disk: 1, memory: 2MiB}, priority: low}",
                "{script: a.sh, files: [a.sh], secrets: {A: b}, cache: {for: 1d, keys: v1}, reads: [a], produces: b}",
                "{command: date, cache: {for: 1d, files: [/data/in.csv]}}",
                "{shell: date, retry: {times: 1, jitter: 0, at-most: 1h, on: [timeout]}, cache: 1h30m, when: true}",
                "{http: 'http://localhost/', pool: {name: a, starts: 1, per: 1s}, checks: {asset: a, level: warn}}",
                "{http: {url: 'http://localhost/', method: PUT, form: {a: 1}}, pool-key: a}",
                "{http: {url: 'http://localhost/', body: a}, pool: {name: a, slots: 2, slots-per-key: 1}}",
                "{workflow: inner.yaml, input: {n: 1}}",
                "{signal: go}",
                "{signal: {question: Why?}}",
                "inputs: {a: {type: text, description: b}}",
                "{until: true, first: 1, every: 1s, max-rounds: 2, steps: {a: {value: 1}}, result: 1}",
                "{switch: 1, cases: {1: {a: {value: 1}}}, default: {a: {value: 2}}}",
                "{wait-for: other}",
                "{start: {workflow: other, input: {a: 1}, wait: true, every: 1m}}",
                "{sleep: {until: 2026-03-01}}",
                "triggers: {a: {once: 2026-03-01}}",
                "{wait-for: {workflow: other, scheduled: 2026-03-01, ends: [failed], every: 1m}}",
                "{command: date, artifacts: {files: a, store: /store, keep-after-failure: true}}",
                "{http: {url-in-secret: a, path: /b}}",
                "{sql: {database: {url-in-secret: a}, run: [{file: a.sh}, 'SELECT :a'], with: {a: 1}, max-rows: '${{ 2 * 3 }}'}, produces: b}",
                "{mail: {server: 'smtp://localhost', from: a@b, to: [c@d], subject: e, text: f, login: {user: g, password: h}}}",
                "{sweep: {python: 'a:b', space: {c: {range: [1, 9], step: 2}, d: null, e: {choice: [[1], x]}}, maximize: f, trials: 3, gpus: 0.5, resources: {where: a=b}, scheduler: {asha: 9, pace: eager}, mlflow: 'http://localhost'}}",
                "notify: {a: {mlflow: 'http://localhost', experiment: b, secrets: {MLFLOW_TRACKING_TOKEN: c}}}",
                "{train: {python: 'a:b', with: {c: 1}, workers: {min: 1, max: 2}, gpus: 1, strategy: strict-pack, restarts: 0}}",
                "{command: date, produces: {asset: a, partitions: {days: 2025-01-01, until: 2025-02-01, zone: UTC}}}",
                "{command: date, reads: {asset: b, partitions: all}, produces: {asset: a, partitions: {names: [x]}}}",
                "{command: date, reads: [a, {asset: b, partitions: {last: 7}}]}",
                "{for-each: [1], as: größe, min-success: 0.5, steps: {a: {value: null}}, result: 1}",
                "{steps: {a: {sleep: 1s}}, on-failure: {b: {sleep: 1s}}, finally: {c: {sleep: 1s}}}",
                "inputs: {a: {type: list, items: integer, choices: [1, 2], default: [1]}, b: time}",
                "notify: {a: {webhook: 'http://localhost/', signed-with: key, trust: /ca.pem, timeout: 5s}}",
                "notify: {a: {webhook-in-secret: url, on: [slow]}, b: {command: [echo], secrets: {A: b}}}",
                "notify: {a: {mail: {server: 'smtp://localhost', from: a@example.com, to: b@example.com, login: {user: a, password: b}, tls: true}}}",
                "triggers: {a: {changed: [b, c], poll-every: 1m}}",
                "triggers: {a: {files: /in, matching: '*.csv', poll-every: 1m, overlap: allow}}",
                "triggers: {a: {files: 's3://bucket/in', region: eu, endpoint: 'http://localhost', credentials: {key-id: a, key: b}}}",
                "triggers: {a: {after: other, ends: [failed]}, b: {every: 1h, unless: {succeeded: other, within: 1h}}}"
            })
    void bothAccept(String part) throws IOException {
        assertValidForBoth(fileWith(part));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{comand: date}",
                "{until: true}",
                "{switch: 1}",
                "{steps: {a: {value: 1}}, every: 1s}",
                "{http: {url: 'http://localhost', path: /a}}",
                "{slack: {text: a}}",
                "{sql: {database: {url-in-secret: a}, run: a, max-rows: many}}",
                "{command: date, sleep: 1s}",
                "{command: date, at-most-once: no}",
                "{command: date, timeout: 5}",
                "{command: date, retry: {delay: 1s}}",
                "{command: date, join: any}",
                "{command: date, when: maybe}",
                "{command: date, concurrency: 2}",
                "{command: date, pool: {name: a}}",
                "{sleep: 1s, env: {A: b}}",
                "{http: {method: GET}}",
                "{signal: {type: date}}",
                "{for-each: [1], steps: {a: {sleep: 1s}}, finally: {b: {sleep: 1s}}}",
                "{steps: {}}",
                "{sweep: {python: 'a:b', space: {c: [1, 2]}, maximize: d}}",
                "{sweep: {python: 'a:b', space: {c: 1}}}",
                "{train: {python: 'a:b'}}",
                "{command: date, produces: {asset: a, partitions: {days: 2025-01-01, added: b}}}",
                "{command: date, reads: {asset: b, partitions: {last: 0}}}",
                "{steps: {a b: {sleep: 1s}}}",
                "inputs: {a: string}",
                "defaults: {after: a}",
                "triggers: {a: {every: 1h, cron: '* * * * *'}}",
                "triggers: {a: {every: 1h, matching: a}}",
                "notify: {a: {on: failed}}",
                "notify: {a: {slack: url, on: broken}}",
                "notify: {a: {slack: url, secrets: {A: b}}}",
                "step: {}"
            })
    void bothRefuse(String part) throws IOException {
        Path file = fileWith(part);
        assertThrows(WorkflowFileException.class, () -> WorkflowFile.load(file));
        assertFalse(errors(file).isEmpty());
    }
}
