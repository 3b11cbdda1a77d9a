package io.mobula.yaml;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.command.CommandOutcome;
import org.jspecify.annotations.Nullable;

/** An error in a file. The message begins with the file, the line and the column. */
public final class Mistake extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MOST_QUOTED_CHARS = 80;

    private final transient Place place;
    private final String problem;

    public Mistake(Place place, String problem) {
        this(place, problem, null);
    }

    private Mistake(Place place, String problem, @Nullable Throwable cause) {
        super(PrintableText.of(place + ": " + problem), cause, false, false);
        this.place = place;
        this.problem = problem;
    }

    /** The same mistake with a cause, which may have an error code. */
    public Mistake because(Throwable cause) {
        return new Mistake(place, problem, cause);
    }

    public String problem() {
        return problem;
    }

    public void addTo(CommandOutcome outcome) {
        outcome.addMistake(new CommandOutcome.Mistake(place.file(), place.line(), place.column(), problem));
        outcome.addCodeOf(this);
    }

    public Place place() {
        return place;
    }

    /** The message for a file that is accepted all the same. */
    public String asWarning() {
        return PrintableText.of(place + ": warning: " + problem);
    }

    /** A text of the file in quotation marks, cut if it is long. */
    public static String quote(String text) {
        return '"' + (text.length() > MOST_QUOTED_CHARS ? text.substring(0, MOST_QUOTED_CHARS) + "…" : text) + '"';
    }
}
