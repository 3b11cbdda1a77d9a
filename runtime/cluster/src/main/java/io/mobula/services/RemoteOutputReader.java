package io.mobula.services;

import io.mobula.attach.client.SubmitClient;
import io.mobula.cli.job.JobService;
import io.mobula.output.Chunk;
import io.mobula.output.JobOutputId;
import io.mobula.submit.message.SubmitAnswer;
import io.mobula.submit.message.SubmitAsk;
import java.time.Duration;

/** Reads output from a node in chunks. The reader requests each chunk, so that neither side holds more than one. */
record RemoteOutputReader(SubmitClient client, JobService.Source source) implements JobService.Output {
    private static final int CHUNK_BYTES = 256 << 10;

    @Override
    public Chunk read(long offset, Duration patience, JobService.Backpressure backpressure) {
        var reading = new SubmitAsk.Reading(
                CHUNK_BYTES,
                patience,
                switch (backpressure) {
                    case NONE -> SubmitAsk.Pace.FREE;
                    case BLOCK_WRITER -> SubmitAsk.Pace.HELD;
                });
        return ask(new SubmitAsk.From.Offset(offset), reading);
    }

    @Override
    public Chunk tail(int lines) {
        return ask(
                new SubmitAsk.From.Tail(lines), new SubmitAsk.Reading(CHUNK_BYTES, Duration.ZERO, SubmitAsk.Pace.FREE));
    }

    private Chunk ask(SubmitAsk.From from, SubmitAsk.Reading reading) {
        SubmitAsk.Source whose = switch (source) {
            case JobService.Source.OfJob(String id) -> new SubmitAsk.Source.Job(id);
            case JobService.Source.OfNode _ -> new SubmitAsk.Source.Node();
            case JobService.Source.OfTasks(JobOutputId part) -> new SubmitAsk.Source.Bodies(part.toString());
        };
        return switch (client.ask(new SubmitAsk.Read(whose, from, reading))) {
            case SubmitAnswer.Output(Chunk chunk) -> chunk;
            case SubmitAnswer.Jobs _, SubmitAnswer.Missing _ -> throw JobsService.unexpected();
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
