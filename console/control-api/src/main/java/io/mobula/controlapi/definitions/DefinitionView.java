package io.mobula.controlapi.definitions;

import io.mobula.api.spi.command.CommandOutcome;
import io.mobula.cli.OutcomeJson;
import io.mobula.report.Job;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of an uploaded definition, read from its job and the outcome that the job has reported.
 *
 * @param id the id of the job
 * @param code present after a failure
 * @param notes the output without the line that names the run
 */
record DefinitionView(
        String id,
        String state,
        Optional<String> run,
        Optional<String> code,
        Optional<String> message,
        List<CommandOutcome.Mistake> mistakes,
        List<String> notes,
        List<String> output) {
    /** The exit code of a command whose file or arguments are wrong. */
    private static final int WRONG_FILE = 2;

    private static final int MAX_LINES = 1_000;

    static DefinitionView of(Job job, List<String> lines) {
        OutcomeJson.Output read = OutcomeJson.read(lines);
        List<String> notes = last(read.before());
        List<String> output = last(
                Stream.concat(read.before().stream(), read.after().stream()).toList());
        CommandOutcome.Fields outcome = read.outcome().orElse(CommandOutcome.Fields.NONE);
        Optional<String> none = Optional.empty();
        String id = job.id();
        if (!job.hasEnded()) return new DefinitionView(id, "running", none, none, none, List.of(), notes, output);
        if (job.state() == Job.State.SUCCEEDED)
            return new DefinitionView(id, "succeeded", outcome.run(), none, none, List.of(), notes, output);
        boolean isWrong = job.exitCode().equals(Optional.of(WRONG_FILE));
        return new DefinitionView(
                id,
                "failed",
                none,
                Optional.of(outcome.code().orElse(isWrong ? "DEFINITION_INVALID" : "DEFINITION_FAILED")),
                outcome.message(),
                isWrong ? outcome.mistakes() : List.of(),
                notes,
                output.isEmpty() ? job.cause().stream().toList() : output);
    }

    private static List<String> last(List<String> lines) {
        return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
    }
}
