package io.mobula.attach.message;

import com.google.protobuf.ByteString;
import io.mobula.api.spi.ProjectName;
import io.mobula.attach.proto.LaunchProto;
import io.mobula.attach.proto.SubmitAnswerProto;
import io.mobula.attach.proto.SubmitAskProto;
import io.mobula.attach.proto.SubmittedJobProto;
import io.mobula.code.ClassVersion;
import io.mobula.output.Chunk;
import io.mobula.report.Job;
import io.mobula.submit.Submission;
import io.mobula.submit.SubmitAnswer;
import io.mobula.submit.SubmitAnswer.Listed;
import io.mobula.submit.SubmitAsk;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Converts requests and answers about submitted jobs to Protobuf and back. */
final class SubmitCodec {
    private SubmitCodec() {}

    static SubmitAskProto encode(SubmitAsk ask) {
        var proto = SubmitAskProto.newBuilder();
        return switch (ask) {
            case SubmitAsk.Submit(Submission submission, Optional<String> id) -> {
                SubmitAskProto.Submit.Builder submit = submission(submission);
                id.ifPresent(submit::setId);
                yield proto.setSubmit(submit).build();
            }
            case SubmitAsk.List _ -> proto.setList(true).build();
            case SubmitAsk.Stop(String id) -> proto.setStop(id).build();
            case SubmitAsk.Delete(String id) -> proto.setDelete(id).build();
            case SubmitAsk.Read read -> proto.setRead(read(read)).build();
        };
    }

    /** @throws IllegalArgumentException if this release does not know the kind of request */
    static SubmitAsk ask(SubmitAskProto proto) {
        return switch (proto.getAskCase()) {
            case SUBMIT ->
                new SubmitAsk.Submit(
                        submission(proto.getSubmit()),
                        Optional.of(proto.getSubmit().getId()).filter(id -> !id.isEmpty()));
            case LIST -> new SubmitAsk.List();
            case STOP -> new SubmitAsk.Stop(proto.getStop());
            case DELETE -> new SubmitAsk.Delete(proto.getDelete());
            case READ -> read(proto.getRead());
            case ASK_NOT_SET -> throw new IllegalArgumentException("a question about jobs of an unknown kind");
        };
    }

    private static SubmitAskProto.Submit.Builder submission(Submission submission) {
        var proto = SubmitAskProto.Submit.newBuilder()
                .setName(submission.name())
                .putAllEnvironment(submission.program().environment())
                .setNewestName(submission.newest().name())
                .setNewestMajor(submission.newest().major())
                .setNewestMinor(submission.newest().minor())
                .addAllCode(AttachCodec.code(submission.code()));
        switch (submission.program()) {
            case Submission.Program program ->
                proto.setMainClass(program.mainClass()).addAllArguments(program.arguments());
            case Submission.Shell shell ->
                proto.setShell(launch(new Job.Launch(shell.command(), shell.submissionId(), shell.metadata())));
        }
        submission.heapBytes().ifPresent(proto::setHeapBytes);
        return proto;
    }

    private static Submission submission(SubmitAskProto.Submit proto) {

        return new Submission(
                proto.getName(),
                start(proto),
                AttachCodec.code(proto.getCodeList()),
                new ClassVersion(proto.getNewestName(), proto.getNewestMajor(), proto.getNewestMinor()),
                proto.hasHeapBytes() ? OptionalLong.of(proto.getHeapBytes()) : OptionalLong.empty());
    }

    private static Submission.Start start(SubmitAskProto.Submit proto) {
        if (!proto.hasShell())
            return new Submission.Program(proto.getMainClass(), proto.getArgumentsList(), proto.getEnvironmentMap());
        Job.Launch shell = launch(proto.getShell());
        return new Submission.Shell(shell.command(), proto.getEnvironmentMap(), shell.submissionId(), shell.metadata());
    }

    private static LaunchProto launch(Job.Launch launch) {
        var proto = LaunchProto.newBuilder().setCommand(launch.command()).putAllMetadata(launch.metadata());
        launch.submissionId().ifPresent(proto::setSubmissionId);
        return proto.build();
    }

    private static Job.Launch launch(LaunchProto proto) {
        return new Job.Launch(
                proto.getCommand(),
                proto.hasSubmissionId() ? Optional.of(proto.getSubmissionId()) : Optional.empty(),
                proto.getMetadataMap());
    }

    private static SubmitAskProto.Read read(SubmitAsk.Read read) {
        var proto = SubmitAskProto.Read.newBuilder()
                .setMaxBytes(read.reading().maxBytes())
                .setPatienceMillis(Math.toIntExact(read.reading().patience().toMillis()))
                .setHeld(read.reading().pace() == SubmitAsk.Pace.HELD);
        switch (read.source()) {
            case SubmitAsk.Source.Job(String id) -> proto.setJob(id);
            case SubmitAsk.Source.Node _ -> proto.setNode(true);
            case SubmitAsk.Source.Bodies(String job) -> proto.setBodies(job);
        }
        switch (read.from()) {
            case SubmitAsk.From.Offset(long offset) -> proto.setOffset(offset);
            case SubmitAsk.From.Tail(int lines) -> proto.setTail(lines);
        }
        return proto.build();
    }

    private static SubmitAsk.Read read(SubmitAskProto.Read proto) {
        SubmitAsk.Source source = switch (proto.getSourceCase()) {
            case JOB -> new SubmitAsk.Source.Job(proto.getJob());
            case NODE -> new SubmitAsk.Source.Node();
            case BODIES -> new SubmitAsk.Source.Bodies(proto.getBodies());
            case SOURCE_NOT_SET -> throw new IllegalArgumentException("a request for output without a source");
        };
        SubmitAsk.From from = switch (proto.getFromCase()) {
            case OFFSET -> new SubmitAsk.From.Offset(atLeastZero(proto.getOffset()));
            case TAIL -> new SubmitAsk.From.Tail(Math.toIntExact(atLeastZero(proto.getTail())));
            case FROM_NOT_SET -> throw new IllegalArgumentException("a request for output without a start");
        };
        return new SubmitAsk.Read(
                source,
                from,
                new SubmitAsk.Reading(
                        proto.getMaxBytes(),
                        Duration.ofMillis(atLeastZero(proto.getPatienceMillis())),
                        proto.getHeld() ? SubmitAsk.Pace.HELD : SubmitAsk.Pace.FREE));
    }

    private static long atLeastZero(long number) {
        if (number < 0) throw new IllegalArgumentException(number + " is negative, which is not allowed here");
        return number;
    }

    static SubmitAnswerProto encode(SubmitAnswer answer) {
        var proto = SubmitAnswerProto.newBuilder();
        switch (answer) {
            case SubmitAnswer.Missing missing ->
                proto.setMissing(SubmitAnswerProto.Missing.newBuilder().addAllHashes(missing.hashes()));
            case SubmitAnswer.Jobs jobs -> {
                var list = SubmitAnswerProto.Jobs.newBuilder();
                for (Listed job : jobs.jobs()) list.addJobs(job(job));
                proto.setJobs(list);
            }
            case SubmitAnswer.Output(Chunk chunk) ->
                proto.setOutput(SubmitAnswerProto.Output.newBuilder()
                        .setStart(chunk.start())
                        .setBytes(ByteString.copyFrom(chunk.bytes()))
                        .setLast(chunk.last()));
        }
        return proto.build();
    }

    /** @throws IllegalArgumentException if this release does not know the kind of answer */
    static SubmitAnswer answer(SubmitAnswerProto proto) {
        return switch (proto.getAnswerCase()) {
            case MISSING -> new SubmitAnswer.Missing(proto.getMissing().getHashesList());
            case JOBS ->
                new SubmitAnswer.Jobs(proto.getJobs().getJobsList().stream()
                        .map(SubmitCodec::job)
                        .toList());
            case OUTPUT -> {
                SubmitAnswerProto.Output output = proto.getOutput();
                yield new SubmitAnswer.Output(
                        new Chunk(output.getStart(), output.getBytes().toByteArray(), output.getLast()));
            }
            case ANSWER_NOT_SET -> throw new IllegalArgumentException("an answer about jobs of an unknown kind");
        };
    }

    private static SubmittedJobProto job(Listed listed) {
        Job job = listed.job();
        var proto = SubmittedJobProto.newBuilder()
                .setId(job.id())
                .setProject(new ProjectName(job.project()).toField())
                .setName(job.name())
                .setState(job.state().name())
                .setSubmittedEpochMillis(job.sinceEpochMillis());
        job.endedEpochMillis().ifPresent(proto::setEndedEpochMillis);
        job.exitCode().ifPresent(proto::setExitCode);
        job.cause().ifPresent(proto::setCause);
        job.driver().ifPresent(proto::setDriver);
        job.launch().map(SubmitCodec::launch).ifPresent(proto::setLaunch);
        listed.pid().ifPresent(proto::setPid);
        return proto.build();
    }

    private static Listed job(SubmittedJobProto proto) {
        var job = new Job(
                proto.getId(),
                proto.getName(),
                ProjectName.fromField(proto.getProject()).text(),
                Job.Kind.SUBMITTED,
                Job.State.valueOf(proto.getState()),
                "",
                "",
                proto.getSubmittedEpochMillis(),
                proto.hasEndedEpochMillis() ? Optional.of(proto.getEndedEpochMillis()) : Optional.empty(),
                proto.hasDriver() ? Optional.of(proto.getDriver()) : Optional.empty(),
                proto.hasExitCode() ? Optional.of(proto.getExitCode()) : Optional.empty(),
                proto.hasCause() ? Optional.of(proto.getCause()) : Optional.empty(),
                proto.hasLaunch() ? Optional.of(launch(proto.getLaunch())) : Optional.empty());
        return new Listed(job, proto.hasPid() ? OptionalLong.of(proto.getPid()) : OptionalLong.empty());
    }
}
