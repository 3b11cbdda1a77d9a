package io.mobula.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.ProjectName;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.report.Job;
import io.mobula.submit.JobState.Driver;
import io.mobula.submit.message.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobFileTest {
    private static final Instant AT = Instant.ofEpochMilli(1_700_000_000_123L);

    @TempDir
    private Path folder;

    static List<JobState> states() {
        return List.of(
                new JobState.Starting(),
                new JobState.Running(new Driver(42, 7)),
                new JobState.Stopping(new Driver(42, 7)),
                new JobState.Succeeded(AT),
                new JobState.Failed(AT, OptionalInt.of(3), "its driver ended with exit code 3"),
                new JobState.Failed(AT, OptionalInt.empty(), "its node restarted while it ran"),
                new JobState.Stopped(AT, OptionalInt.of(143)));
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyStateIsReadAsItWasWritten(JobState state) throws IOException {
        var job = new StoredJob(
                new ProjectName("sales"),
                "job-1",
                "näme",
                "com.acme.Main",
                List.of("a b", ""),
                AT,
                state,
                Optional.empty(),
                Optional.of("driver-7"));
        JobFile.write(folder.resolve("job.json"), job);
        assertEquals(job, JobFile.read(folder.resolve("job.json")));
    }

    @Test
    void aShellCommandIsKeptWithoutItsEnvironment() throws IOException {
        var shell =
                new Submission.Shell("./run.sh", Map.of("KEY", "hunter2"), Optional.of("mine"), Map.of("team", "a"));
        var job = StoredJob.of(
                "job-1",
                new Submission("run", shell, new Manifest(List.of()), ClassVersion.NONE, OptionalLong.empty()),
                AT);
        Path file = folder.resolve("job.json");

        JobFile.write(file, job);

        assertEquals(
                Optional.of(new Job.Launch("./run.sh", Optional.of("mine"), Map.of("team", "a"))),
                JobFile.read(file).listed().job().launch());
        assertFalse(Files.readString(file).contains("hunter2"));
    }

    @Test
    void aFileFromBeforeShellCommandsOpens() throws IOException {
        Path file = Files.writeString(folder.resolve("job.json"), """
                {"id": "job-1", "name": "nightly", "mainClass": "com.acme.Main", "arguments": ["-x"],
                 "submittedMillis": 1700000000123, "phase": "SUCCEEDED", "driver": null, "endedMillis": 1700000000123,
                 "exitCode": 0, "cause": null}
                """);

        Job job = JobFile.read(file).listed().job();

        assertEquals(Job.State.SUCCEEDED, job.state());
        assertEquals(Optional.empty(), job.driver());
        assertEquals(Optional.of(new Job.Launch("com.acme.Main -x", Optional.empty(), Map.of())), job.launch());
    }

    @Test
    void aMalformedFileIsRefusedWithItsPath() throws IOException {
        Path file = Files.writeString(folder.resolve("job.json"), "{\"id\": 3");
        var refusal = assertThrows(IOException.class, () -> JobFile.read(file));
        assertTrue(refusal.getMessage().startsWith(file + " does not describe a job"), refusal.getMessage());
    }

    @Test
    void aJobIsListedWithItsProcessOrWithItsEnd() {
        var job = new StoredJob(
                new ProjectName("sales"),
                "job-1",
                "nightly",
                "com.acme.Main",
                List.of(),
                AT,
                new JobState.Starting(),
                Optional.empty(),
                Optional.empty());
        assertEquals(Job.State.RUNNING, job.listed().job().state());
        assertEquals(
                OptionalLong.of(42),
                job.in(new JobState.Stopping(new JobState.Driver(42, 7)))
                        .listed()
                        .pid());
        Job failed = job.in(new JobState.Failed(AT, OptionalInt.of(3), "it threw"))
                .listed()
                .job();
        assertEquals(Job.State.FAILED, failed.state());
        assertEquals(Optional.of(AT.toEpochMilli()), failed.endedEpochMillis());
        assertEquals(Optional.of(3), failed.exitCode());
        assertEquals(Optional.of("it threw"), failed.cause());
    }

    /** Release {@code f9ca2fbd} wrote these fields, without the one of a later release. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\"later\": {\"a\": [1]},"})
    void theFieldsKeepTheirNamesAndOthersAreSkipped(String later) throws IOException {
        assertReads(new JobState.Running(new Driver(42, 7)), later, """
                "phase": "RUNNING", "driver": {%s "pid": 42, "startedMillis": 7},
                "endedMillis": null, "exitCode": null, "cause": null""".formatted(later));
        assertReads(
                new JobState.Failed(Instant.parse("2026-03-01T02:30:01Z"), OptionalInt.of(3), "it threw"), later, """
                "phase": "FAILED", "driver": null, "endedMillis": 1772332201000, "exitCode": 3, "cause": "it threw"
                """);
    }

    private void assertReads(JobState state, String later, String fieldsOfState) throws IOException {
        Path file = Files.writeString(folder.resolve("job.json"), """
                {%1$s "id": "job-1", "name": "nightly", "mainClass": "com.acme.Main", "arguments": ["-x"],
                 "submittedMillis": 1772332200000, %2$s,
                 "shell": {%1$s "command": "./run.sh", "submissionId": "mine", "metadata": {"team": "a"}},
                 "driverId": "driver-7", "project": "sales"}
                """.formatted(later, fieldsOfState));
        var expected = new StoredJob(
                new ProjectName("sales"),
                "job-1",
                "nightly",
                "com.acme.Main",
                List.of("-x"),
                Instant.parse("2026-03-01T02:30:00Z"),
                state,
                Optional.of(new Job.Launch("./run.sh", Optional.of("mine"), Map.of("team", "a"))),
                Optional.of("driver-7"));
        assertEquals(expected, JobFile.read(file));
    }
}
