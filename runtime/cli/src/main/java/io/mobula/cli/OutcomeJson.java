package io.mobula.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.mobula.api.spi.command.CommandOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** The outcome of a command as JSON, for a file or for the output of a job. */
public final class OutcomeJson {
    /** Begins each line of a job's output that holds a piece of the outcome. Commands escape the first character in all that they print. */
    private static final String MARK = "\u001emobula-outcome ";

    /** A pipe passes a line of this size without mixing it with those of other processes. */
    private static final int MAX_PIECE_CHARS = 480;

    static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .changeDefaultPropertyInclusion(usual -> usual.withValueInclusion(JsonInclude.Include.NON_ABSENT))
            .build();

    /**
     * The output of a job, with its outcome taken out.
     *
     * @param outcome empty if the job has not reported a whole one
     * @param before the lines for people that come before the outcome
     */
    public record Output(Optional<CommandOutcome.Fields> outcome, List<String> before, List<String> after) {}

    private OutcomeJson() {}

    static String text(CommandOutcome.Fields outcome) {
        return MAPPER.writeValueAsString(outcome);
    }

    public static List<String> lines(CommandOutcome.Fields outcome) {
        String json = text(outcome);
        var lines = new ArrayList<String>();
        for (int start = 0; start < json.length(); start += MAX_PIECE_CHARS)
            lines.add(MARK + json.substring(start, Math.min(json.length(), start + MAX_PIECE_CHARS)));
        return lines;
    }

    public static Output read(List<String> lines) {
        var json = new StringBuilder();
        var before = new ArrayList<String>();
        var after = new ArrayList<String>();
        for (String line : lines) {
            withoutOutcome(line).ifPresent((json.isEmpty() ? before : after)::add);
            int mark = line.indexOf(MARK);
            if (mark >= 0) json.append(line, mark + MARK.length(), line.length());
        }
        return new Output(parse(json.toString()), before, after);
    }

    /** The part of a line that is meant for people. Empty if the whole line is a piece of an outcome. */
    public static Optional<String> withoutOutcome(String line) {
        int mark = line.indexOf(MARK); // it may follow a line that other code has left open
        if (mark == 0) return Optional.empty();
        return Optional.of(mark < 0 ? line : line.substring(0, mark));
    }

    private static Optional<CommandOutcome.Fields> parse(String json) {
        if (json.isEmpty()) return Optional.empty();
        try {
            return Optional.of(MAPPER.readValue(json, CommandOutcome.Fields.class));
        } catch (JacksonException incomplete) {
            return Optional.empty();
        }
    }
}
