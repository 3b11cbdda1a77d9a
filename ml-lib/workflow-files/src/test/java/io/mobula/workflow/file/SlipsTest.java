package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.Workflow;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlipsTest extends FileTests {
    private static final String HEAD = "name: job\ninputs: {day: date}\n";

    /** @param expected a dash for nothing, or else a part of a warning or, after a cross, of a mistake */
    private void assertLint(String expected, String file) {
        Printed lint = command(
                () -> {
                    throw new AssertionError("lint needs no session");
                },
                "lint",
                write("w.yaml", file));
        boolean isMistake = expected.startsWith("✗");
        assertEquals(isMistake ? 2 : 0, lint.exitCode(), lint.err());
        assertEquals(expected.equals("-") ? 0 : 1, lint.err().lines().count(), lint.err());
        if (expected.equals("-")) return;
        assertContains(expected.replace("✗ ", ""), lint.err());
        assertEquals(!isMistake, lint.err().contains(": warning: "), lint.err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            yyyy-mm-dd → ✗ mm is the minute
            YYYY-mm-dd → ✗ mm is the minute
            dd.mm.yyyy HH:mm → ✗ mm is the minute
            yyyymm → ✗ mm is the minute
            yyyy-MM-dd HH:MM → ✗ MM is the month
            HH:mm:SS → ✗ SS is the fraction
            yyyy-MM-dd-hh → hh counts only to 12
            yyyy-ww → Write YYYY with ww
            dd LLL YYYY → YYYY is the year of the week
            YYYY → YYYY is the year of the week
            DD → DD is the day of the year
            hh:mm → hh counts only to 12
            yyyy-MM-dd'T'HH:mm:ss.SSSXXX → -
            HH:mm dd.MM.yyyy → -
            HH MM/dd → -
            YYYY-'W'ww → -
            yyyy-DDD → -
            dd MMM yyyy hh:mm a → -
            yyyyMMddHHmm → -
            mm:ss → -
            """)
    void aDatePatternIsChecked(String pattern, String expected) {
        assertLint(
                expected,
                HEAD + "vars:\n  d: ${{ date(input.day, \"" + pattern + "\") }}\nsteps: {a: {value: '${{ vars.d }}'}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            {command: [echo, "/data/{{ ds }}"]} → 5:30: warning: "{{ ds }}" stays text. Write ${{ date(run.scheduled, 'yyyy-MM-dd') }}
            {command: [echo, "{{ input.day }}"]} → Write ${{ input.day }}
            {command: [echo, "${ input.day }"]} → Write ${{ input.day }}
            {http: "http://a/b", pool: p, pool-key: "{{inputs.parameters.x}}"} → write its first sign as ${{ '{' }}
            {value: "$(params.day)"} → stays text
            {sql: {database: {url-in-secret: db}, run: "select '{{ ds }}'"}} → in SQL as :name with "with"
            {sql: {database: {url-in-secret: db}, run: {file: day.sql}}} → "{{ ds }}" stays text in this code
            {wait-for: b, every: 3s} → ✗ Indent it below "wait-for"
            {value: "${{ '{' }}{ ds }} $${{ ds }} ${HOME} ${item}"} → -
            {command: [docker, ps, --format, "{{.ID}} {{json .}}{{end}}"]} → -
            {command: [echo, "${{ vars.none }}", "${{ input.day }}"]} → ✗ vars.none has no value
            {command: [echo, "${{ vars.none }}/${{ input.day }}"]} → ✗ vars.none has no value
            {value: "${{ vars.none ?? input.day }}"} → -
            {value: [+49]} → is read as a number
            {value: [+4930123456, 123e456]} → -
            {value: "${{ run.id > '10' }}"} → ordered by their characters
            {value: "${{ date(input.day, 'MM') > '06' or input.day > '2026-01-01' }}"} → -
            {for-each: [+7], steps: {b: {sleep: 1s}}} → would be written as 7
            {workflow: inner.yaml, input: {note: null}} → this is passed as the text "null"
            {workflow: inner.yaml, input: {note: "${{ null }}"}} → -
            {steps: {b: {sleep: 1s}}, finally: {c: {value: "${{ outcome.state == 'success' }}"}}} → ✗ is never "success"
            {value: "${{ 'cron' != cause.kind }}"} → ✗ Its values are none, schedule
            {value: "${{ cause.state == 'error' or cause.state == 'failed' }}"} → is never "error"
            {value: "${{ cause.state == 'error' and cause.kind == 'run' }}"} → ✗ is never "error"
            {value: "${{ cause.kind == 'run' and cause.state == 'failed' }}"} → -
            {steps: {x: {command: ls, pool: p}, y: {command: ls, pool: {name: p, slots: 2}}}} → has another size elsewhere
            {command: ls, cache: {for: 1d, files: [/data/*.csv]}} → Name the folder
            {command: [echo, "${{ secrets.token }}"]} → ✗ an expression cannot read secrets
            {command: ls, secrets: [token]} → ✗ as in {TOKEN: shop-token}
            {value: [1234e56, 10e6]} → 1234e56 is read as a number
            {value: 0x1F} → is read as a text
            {value: ["0x1F", "+1", .5, 007]} → -
            {shell: cat a | gzip} → -
            {shell: cat a | gzip; set +e} → 5:20: warning: only the last program of a pipe counts
            {shell: 'n="$(cat a | wc -l)"; set +e'} → pipefail: true
            {shell: echo a | sort | uniq; set +e} → pipefail: true
            {shell: cat a | gzip, pipefail: false} → -
            {shell: 'echo "a | b" $(date) | wc; a || b; grep ''a|b'' c >| d # e | f'} → -
            {shell: "case $A in a|b) ls;; c | d) ls;; esac\\ncat <<END\\na | b\\nEND\\n"} → -
            {shell: 'set +e; cat a | gzip # no pipefail here'} → pipefail: true
            {shell: cat a | gzip; set -o pipefail} → pipefail: true
            {shell: set -o pipefail; set +o pipefail; cat a | gzip} → pipefail: true
            {shell: set -e +x -uo pipefail; cat a | gzip} → -
            {shell: "#!/usr/bin/env -S bash -o pipefail\\ncat a | gzip"} → -
            {command: [sh, -c, 'cat a | head # pipefail: false']} → -
            {command: [sh, -c, cat a | gzip]} → [bash, -eo, pipefail, -c, CODE]
            {command: [bash, -eo, pipefail, -c, cat a | gzip]} → -
            {script: dump.sh} → set -eo pipefail
            {command: ls, pipefail: true} → ✗ "pipefail" belongs to "shell"
            """)
    void aStepIsChecked(String step, String expected) {
        write("inner.yaml", "name: inner\ninputs: {note: {type: text, default: null}}\nsteps: {a: {sleep: 1s}}");
        write("day.sql", "select '{{ ds }}'");
        write("dump.sh", "cat a | gzip\n");
        assertLint(expected, HEAD + "vars: {none: }\nsteps:\n  a: " + step);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            zone: EST → ✗ America/New_York
            zone: pdt → ✗ America/Los_Angeles
            zone: new york → ✗ Did you mean "America/New_York"?
            schedule: "@daily" → ✗ Write a trigger
            zone: EAT → ✗ Write one such as UTC
            zone: UTC, triggers: {t: {cron: "@daily", zone: Asia/Tokyo}} → run.scheduled is in the file's zone
            zone: Asia/Tokyo, triggers: {t: {every: 1d}} → this fires at midnight in UTC
            triggers: {t: {cron: "@daily", zone: Asia/Tokyo}} → -
            """)
    void aZoneIsChecked(String keys, String expected) {
        assertLint(expected, "{name: job, steps: {a: {value: '${{ run.scheduled }}'}}, " + keys + "}");
    }

    @Test
    void aStoredFileIsAcceptedWithSlipsThatAreRefusedOnDisk() {
        byte[] file = (HEAD
                        + "vars: {none: }\nsteps: {a: {value: \"${{ date(input.day, 'yyyy-mm') }}${{ vars.none }}\"}}")
                .getBytes(UTF_8);
        var stored = new FileDefinition("w.yaml", Map.of("w.yaml", file), WorkflowFile.class, "{}");
        assertEquals(
                1, Workflow.define("job", Object.class, stored).graph().nodes().size());
    }
}
