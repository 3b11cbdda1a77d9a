package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting that cannot work, or that would have no effect, is one mistake. Its right neighbour is none. */
class WrongSettingsTest extends FileTests {
    private static final String SQL = "database: {url-in-secret: db}";

    private Path fileWithStep(String step) {
        return write(
                "w.yaml",
                "name: job\ninputs: {t: text, api: {type: url, choices: ['http://a']}}\nvars: {table: orders}\nsteps:\n  a: "
                        + step.replace("DB", SQL));
    }

    private void assertOnlyMistake(String expected, Path file) {
        String all = mistakes(file);
        assertContains(expected, all);
        assertEquals(1, all.lines().count(), all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            ls → a step needs keys with values
            {steps: []} → expected the name of each step as a key
            {steps: {}} → expected the name of each step as a key
            {steps: {1st: {value: 1}}} → "1st" cannot be a name
            {value: 1, after: {b: c}} → expected a list
            {value: 1, after: [[b]]} → expected a single value, not a list
            {value: {"${{ input.t }}": 1}} → a key cannot have expressions
            {value: "${{ failure.path }}"} → "failure" exists only within "on-failure"
            {value: "${{ caus.kind }}"} → there is no name "caus" here. Did you mean "cause"?
            {value: "${{ vars.tabel }}"} → there is no variable "tabel" here. Did you mean "table"?
            {for-each: [1]} → "for-each" needs "steps"
            {for-each: [1], as: input, steps: {b: {value: 1}}} → "input" has a meaning in expressions
            {for-each: [1], as: not, steps: {b: {value: 1}}} → "not" has a meaning in expressions
            {for-each: [{n: 1}, {n: 2}], steps: {b: {value: "${{ item.m }}"}}} → has no field "m"
            {until: true, max-rounds: 0, steps: {b: {value: 1}}} → at least 1 round
            {switch: 1, cases: {"${{ input.t }}": {b: {value: 1}}}} → a case cannot have expressions
            {signal: {type: date}} → a signal cannot have this type
            {shell: " "} → expected shell code
            {command: [""]} → expected a program
            {command: [psql, "${{ input.t }}"]} → a value cannot choose what psql runs
            {command: ls, env: {A-B: 1}} → "A-B" cannot be the name of a variable
            {command: ls, files: plain, write: {plain: x}} → "plain" is also in "files"
            {script: plain} → no program is known to run "plain"
            {script: plain, write: {plain: x}} → "plain" is also in "write"
            {command: ls, artifacts: {files: [], store: /s}} → at least one file
            {command: ls, model: {folder: m, store: /s}} → must produce exactly one asset
            {command: ls, retry: {times: 1, on: java.lang.String}} → java.lang.String is not an exception
            {command: ls, pool: {name: p, slots: 2, slots-per-key: 0}} → a key needs at least 1 slot
            {steps: {x: {command: ls, pool: p}, y: {command: ls, pool: {name: p, starts: 2, per: 1s}}}} → has another size elsewhere
            {command: ls, pool: {name: p, per: 1s}} → "starts" is missing
            {command: ls, cache: {for: 1d, files: in.csv}} → "in.csv" under "cache" must be absolute
            {command: ls, produces: [x, {asset: y, partitions: {names: [n]}}]} → need the same "partitions"
            {command: ls, produces: {asset: y, partitions: {names: [n], glob: /a}}} → "glob" belongs to partitions by file
            {command: ls, reads: {asset: x, partitions: some}} → expected all, {last: N} or {previous: N}
            {command: ls, reads: [{asset: x, partitions: all}, {asset: x, partitions: {last: 1}}]} → with two mappings
            {http: "http://a/${{ input.none }}"} → there is no input "none"
            {http: "${{ input.t }}/a"} → a value cannot choose the host
            {http: "http:///a"} → the name of a host
            {http: {url: "http://a", headers: {"A B": c}}} → "A B" cannot be the name of a header
            {http: {url: "http://a", headers: {host: b}}} → is set by the HTTP client
            {http: {url: "http://a", headers: {A: é}}} → must be one line of ASCII
            {http: {url: "http://a", headers: {content-type: text/xml}, body: "a${{ input.t }}"}} → could break the form
            {sql: {DB, run: []}} → needs statements that are not empty
            {sql: {DB, run: "SELECT ${{ input.t }}"}} → a value cannot be part of code
            {sql: {DB, run: {file: plain}}} → a file with code cannot have expressions
            {sql: {DB, run: {file: latin}}} → the file is not text in UTF-8
            {sql: {DB, run: SELECT 1, max-rows: -1}} → "max-rows" must be from 0 to 1000000
            {sql: {DB, run: SELECT 1, max-rows: 1000001}} → "max-rows" must be from 0 to 1000000
            {sql: {database: {user: me}, run: SELECT 1}} → exactly one of the keys url, url-in-secret
            {mail: {server: "smtp://a", from: a@b, to: c@d, subject: s, text: t, tls: false, trust: /c}} → "trust" needs TLS
            {workflow: catalog.yaml} → uses the catalog of the outermost file
            """)
    void aWrongStepIsOneMistake(String step, String message) throws IOException {
        write("plain", "SELECT ${{ input.t }}");
        Files.write(folder.resolve("latin"), new byte[] {(byte) 0xE9});
        write("catalog.yaml", "{name: inner, catalog: {}, steps: {b: {value: 1}}}");
        assertOnlyMistake(message, fileWithStep(step));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            {command: [psql, -h, "${{ input.t }}"]}
            {command: [python3, -m, tool, -c, "${{ input.t }}"]}
            {command: [python3, /opt/tool.py, -c, "${{ input.t }}"]}
            {command: [python3, tool.py], write: {tool.py: pass}}
            {http: {url: "${{ input.api }}/a", secrets: {Authorization: token}}}
            {http: {url: "http://a", body: '{"table": "${{ vars.table }}"}'}}
            {http: {url: "http://a", headers: {Content-Type: text/plain}, body: "a${{ input.t }}"}}
            {sql: {DB, run: "SELECT * FROM ${{ vars.table }}"}}
            """)
    void aValueMayStandWhereItStaysData(String step) {
        assertEquals(1, WorkflowFile.load(fileWithStep(step)).graph().nodes().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            inputs: {a: {type: text, items: text}} → only a list has items
            inputs: {a: {type: text, default: "${{ run.id }}"}} → a default cannot have expressions
            inputs: {a: {type: text, default: [b]}} → must be a text, but it is a list
            inputs: {a: {type: boolean, default: yes}} → must be true or false, but it is the text "yes"
            inputs: {a: {type: date, default: 20260301}} → must be a date such as
            inputs: {a: {type: time, default: 1200}} → must be a time such as
            inputs: {a: {type: url, default: 1}} → must be a URL
            inputs: {a: {type: object, default: []}} → must be an object, but it is a list
            inputs: {a: {type: list, default: b}} → must be a list, but it is the text "b"
            inputs: {a: {type: list, items: text, choices: [b], default: [b, c]}} → each item of the input "a" must be one of ["b"]
            triggers: {t: {every: 1h, zone: UTC}} → "zone" belongs to "cron"
            triggers: {t: {every: 1h, ends: failed}} → "ends" belongs to "after"
            triggers: {t: {every: 1h, within: 1h}} → "within" belongs to "deadline"
            triggers: {t: {after: job}} → each run would start the next one
            inputs: {a: text}, triggers: {t: {every: 1h, input: {a: "${{ run.id }}"}}} → the input of a trigger must be constant
            """)
    void aWrongKeyOfTheFileIsOneMistake(String keys, String message) {
        assertOnlyMistake(message, write("w.yaml", "{name: job, steps: {s: {value: 1}}, " + keys + "}"));
    }

    @Test
    void anEnvironmentNeedsACatalog() {
        Path file = fileWithStep("{value: 1}");
        assertContains(
                "the file has no \"catalog\"",
                assertThrows(WorkflowFileException.class, () -> WorkflowFile.load(file, "test"))
                        .getMessage());
    }

    @Test
    void aLongCycleIsShortenedAndLeavesOutTheStepsBeforeIt() {
        String ring = IntStream.range(0, 20)
                .mapToObj(i -> "\n  s%02d: {value: 1, after: s%02d}".formatted(i, (i + 1) % 20))
                .collect(Collectors.joining());
        String message = mistakes(fileWithStep("{value: 1, after: s00}" + ring));
        assertContains("wait for each other: s00 -> s01 -> ", message);
        assertContains("s11 -> … -> s00.", message);
        assertFalse(message.contains("a -> "), message);
    }

    @Test
    void innerFilesAndScriptsHaveLimits() {
        for (int level = 0; level < 12; level++)
            write(level + ".yaml", "{name: inner, steps: {b: {workflow: " + (level + 1) + ".yaml}}}");
        assertOnlyMistake("nested more than 10 deep", folder.resolve("0.yaml"));
        write("one", "x".repeat(4 << 20));
        write("two", "x".repeat(4 << 20));
        assertOnlyMistake("may have 8 MiB together", fileWithStep("{command: ls, files: [one, two]}"));
    }
}
