package io.mobula.attach.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.attach.proto.SubmitAnswerProto;
import io.mobula.attach.proto.SubmitAskProto;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.output.Chunk;
import io.mobula.report.Job;
import io.mobula.submit.message.Submission;
import io.mobula.submit.message.SubmitAnswer;
import io.mobula.submit.message.SubmitAnswer.Listed;
import io.mobula.submit.message.SubmitAsk;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SubmitCodecTest {
    private static final Submission SUBMISSION = new Submission(
            "nightly",
            new Submission.Program("com.acme.Main", List.of("--x", ""), Map.of("MODE", "fast")),
            new Manifest(List.of(new Manifest.Entry("app.jar", "ab".repeat(32), 12))),
            new ClassVersion("com/acme/Main.class", 69, 0),
            OptionalLong.of(1 << 30));

    static List<SubmitAsk> asks() {
        return List.of(
                new SubmitAsk.Submit(SUBMISSION, Optional.empty()),
                new SubmitAsk.Submit(SUBMISSION, Optional.of("job-9bgn6xed")),
                new SubmitAsk.Submit(
                        new Submission(
                                "run",
                                new Submission.Shell(
                                        "./run.sh", Map.of("MODE", "fast"), Optional.of("mine"), Map.of("team", "a")),
                                new Manifest(List.of()),
                                ClassVersion.NONE,
                                OptionalLong.empty()),
                        Optional.empty()),
                new SubmitAsk.List(),
                new SubmitAsk.Delete("job-1"),
                new SubmitAsk.Stop("job-1"),
                new SubmitAsk.Read(
                        new SubmitAsk.Source.Job("job-1"),
                        new SubmitAsk.From.Offset(1L << 40),
                        new SubmitAsk.Reading(1000, Duration.ofMillis(300), SubmitAsk.Pace.HELD)),
                new SubmitAsk.Read(
                        new SubmitAsk.Source.Node(),
                        new SubmitAsk.From.Tail(0),
                        new SubmitAsk.Reading(1, Duration.ZERO, SubmitAsk.Pace.FREE)));
    }

    static List<Listed> jobs() {
        return List.of(
                new Listed(job(Job.State.RUNNING, Optional.empty(), Optional.empty()), OptionalLong.of(42)),
                new Listed(job(Job.State.SUCCEEDED, Optional.of(0), Optional.empty()), OptionalLong.empty()),
                new Listed(
                        job(Job.State.FAILED, Optional.empty(), Optional.of("its node restarted")),
                        OptionalLong.empty()));
    }

    private static Job job(Job.State state, Optional<Integer> exitCode, Optional<String> cause) {
        Optional<Long> ended = state == Job.State.RUNNING ? Optional.empty() : Optional.of(2_000L);
        return new Job(
                "job-1",
                "nightly",
                "default",
                Job.Kind.SUBMITTED,
                state,
                "",
                "",
                1_000,
                ended,
                exitCode.map(_ -> "driver-7"),
                exitCode,
                cause,
                Optional.of(new Job.Launch("./run.sh", cause.map(_ -> "mine"), Map.of("team", "a"))));
    }

    @ParameterizedTest
    @MethodSource("asks")
    void everyQuestionIsReadAsItWasWritten(SubmitAsk ask) throws Exception {
        var message = new ToNode.Submitted(ask);
        assertEquals(message, AttachCodec.toNode(AttachCodec.encode(1, message)).message());
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void everyJobIsReadAsItWasWritten(Listed job) throws Exception {
        var answer = new SubmitAnswer.Jobs(List.of(job));
        assertEquals(answer, sent(answer));
    }

    @Test
    void outputAndMissingHashesAreReadAsTheyWereWritten() throws Exception {
        var missing = new SubmitAnswer.Missing(List.of("ab", "cd"));
        assertEquals(missing, sent(missing));
        SubmitAnswer read = sent(new SubmitAnswer.Output(new Chunk(5, new byte[] {0, -1, 10}, true)));
        Chunk chunk = ((SubmitAnswer.Output) read).chunk();
        assertEquals(5, chunk.start());
        assertArrayEquals(new byte[] {0, -1, 10}, chunk.bytes());
        assertEquals(true, chunk.last());
    }

    @Test
    void theEncodingOfAStopIsStable() {
        byte[] bytes = AttachCodec.encode(3, new ToNode.Submitted(new SubmitAsk.Stop("job-1")));
        assertEquals("08035a071a056a6f622d31", HexFormat.of().formatHex(bytes));
    }

    @Test
    void unknownMessagesAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> ReportCodec.submitted(SubmitAskProto.getDefaultInstance()));
        assertThrows(
                IllegalArgumentException.class,
                () -> ReportCodec.decode(SubmitAnswerProto.getDefaultInstance(), ToDriver.Submitted.class));
    }

    @Test
    void aNegativePositionInTheOutputIsRefused() {
        var read = new SubmitAsk.Read(
                new SubmitAsk.Source.Bodies("job-1"),
                new SubmitAsk.From.Offset(-1),
                new SubmitAsk.Reading(1, Duration.ZERO, SubmitAsk.Pace.FREE));
        byte[] bytes = AttachCodec.encode(1, new ToNode.Submitted(read));
        assertThrows(AttachProtocolException.class, () -> AttachCodec.toNode(bytes));
    }

    private static SubmitAnswer sent(SubmitAnswer answer) throws AttachProtocolException {
        byte[] bytes = AttachCodec.encode(1, new ToDriver.Submitted(answer));
        return ((ToDriver.Submitted) AttachCodec.toDriver(bytes).message()).answer();
    }
}
