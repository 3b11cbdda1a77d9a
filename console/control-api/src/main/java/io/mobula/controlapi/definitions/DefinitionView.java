package io.mobula.controlapi.definitions;

import io.mobula.report.Job;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The state of an uploaded definition, read from its job and the job's output.
 *
 * @param id the id of the job
 * @param code present after a failure
 */
record DefinitionView(
        String id,
        String state,
        Optional<String> run,
        Optional<String> code,
        List<Mistake> mistakes,
        List<String> output) {
    /** The exit code of a command whose file or arguments are wrong. */
    private static final int WRONG_FILE = 2;

    private static final Pattern MISTAKE = Pattern.compile("(\\S.{0,999}?):(\\d{1,9}):(\\d{1,9}): (?!warning: )(.*)");
    private static final Pattern CODE = Pattern.compile("\\[([A-Z]++(?:_[A-Z]++)++)[] ]");

    record Mistake(String file, int line, int column, String message) {}

    static DefinitionView of(Job job, List<String> output) {
        if (!job.hasEnded())
            return new DefinitionView(job.id(), "running", Optional.empty(), Optional.empty(), List.of(), output);
        if (job.state() == Job.State.SUCCEEDED)
            return new DefinitionView(job.id(), "succeeded", run(output), Optional.empty(), List.of(), output);
        boolean isWrong = job.exitCode().equals(Optional.of(WRONG_FILE));
        String code = output.reversed().stream()
                .map(CODE::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst()
                .orElse(isWrong ? "DEFINITION_INVALID" : "DEFINITION_FAILED");
        return new DefinitionView(
                job.id(),
                "failed",
                Optional.empty(),
                Optional.of(code),
                isWrong ? mistakes(output) : List.of(),
                output.isEmpty() ? job.cause().stream().toList() : output);
    }

    private static Optional<String> run(List<String> output) {
        return output.reversed().stream()
                .filter(line -> line.startsWith(DefinitionCommand.STARTED))
                .findFirst()
                .map(line -> line.substring(DefinitionCommand.STARTED.length()));
    }

    private static List<Mistake> mistakes(List<String> output) {
        return output.stream()
                .map(MISTAKE::matcher)
                .filter(Matcher::matches)
                .map(parts -> new Mistake(
                        parts.group(1),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        parts.group(4)))
                .toList();
    }
}
