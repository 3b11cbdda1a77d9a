package io.mobula.controlapi.definitions;

import io.mobula.api.spi.CommandOutcome;
import io.mobula.cli.JobCommand;
import io.mobula.cli.OutcomeJson;
import io.mobula.report.Job;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the jobs of release {@code f9ca2fbd}, which report no outcome. Nodes keep such jobs, and start them until their
 * upgrade. The forms of that release's messages no longer change.
 *
 * <p>It is not in {@code run.earlier}, which translates only the records of the journal (ADR 103).
 */
final class EarlierDefinitions {
    private static final Pattern MISTAKE = Pattern.compile("(\\S.{0,999}?):(\\d{1,9}):(\\d{1,9}): (?!warning: )(.*)");
    private static final Pattern CODE = Pattern.compile("\\[([A-Z]++(?:_[A-Z]++)++)[] ]");

    private EarlierDefinitions() {}

    static boolean includes(Job job) {
        return job.launch()
                .filter(launch -> launch.metadata().containsKey(DefinitionCommand.REPORTS_OUTCOME))
                .isEmpty();
    }

    static OutcomeJson.Output read(List<String> lines) {
        var outcome = new CommandOutcome();
        int end = lines.size();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            Matcher parts = MISTAKE.matcher(line);
            if (line.startsWith(JobCommand.STARTED)) {
                outcome.setRun(line.substring(JobCommand.STARTED.length()));
                end = index;
            } else if (parts.matches())
                outcome.addMistake(new CommandOutcome.Mistake(
                        parts.group(1),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        parts.group(4)));
        }
        for (String line : lines.reversed()) {
            Matcher code = CODE.matcher(line);
            if (code.find()) outcome.addCode(code.group(1));
        }
        return new OutcomeJson.Output(
                Optional.of(outcome.fields()), lines.subList(0, end), lines.subList(end, lines.size()));
    }
}
