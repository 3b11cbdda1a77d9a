package io.mobula.report;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The facts of an event for programs, which must not read its text. Most events have none. Nodes store the names. */
public record EventFields(Map<String, String> fields) {
    public static final EventFields NONE = new EventFields(Map.of());

    private static final String KIND = "kind";
    private static final String NAME = "name";
    private static final String OUTCOME = "outcome";
    private static final String CAUSE = "cause";

    public static final Set<String> NAMES = Set.of(KIND, NAME, OUTCOME, CAUSE);

    public enum Kind {
        /** A node has died or left. */
        NODE_GONE,
        /** A user's program has connected. Has its name. */
        PROGRAM_BEGAN,
        /** A command such as {@code mobula runs} has connected. */
        COMMAND_BEGAN,
        /** A program has told its home how it ends. Has that end. */
        PROGRAM_OUTCOME,
        /** A program has left the cluster. Has the end that holds if the program has told none. */
        PROGRAM_GONE
    }

    public EventFields {
        fields = Map.copyOf(fields);
    }

    public static EventFields of(Kind kind) {
        return new EventFields(Map.of(KIND, kind.name()));
    }

    public static EventFields of(Kind kind, ProgramEnd end) {
        return new EventFields(Map.of(KIND, kind.name(), OUTCOME, end.outcome().name(), CAUSE, end.cause()));
    }

    public static EventFields programBegan(String name) {
        return new EventFields(Map.of(KIND, Kind.PROGRAM_BEGAN.name(), NAME, name));
    }

    public boolean is(Kind kind) {
        return kind.name().equals(fields.get(KIND));
    }

    public Optional<String> kind() {
        return Optional.ofNullable(fields.get(KIND));
    }

    public Optional<String> name() {
        return Optional.ofNullable(fields.get(NAME));
    }

    /** Empty also if a full disk has cut the event's line. */
    public Optional<ProgramEnd> end() {
        for (ProgramEnd.Outcome outcome : ProgramEnd.Outcome.values())
            if (outcome.name().equals(fields.get(OUTCOME)))
                return Optional.of(new ProgramEnd(outcome, fields.getOrDefault(CAUSE, "")));
        return Optional.empty();
    }
}
