package io.mobula.yaml;

import io.mobula.api.spi.PrintableText;

/** An error in a file. The message begins with the file, the line and the column. */
public final class Mistake extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MOST_QUOTED_CHARS = 80;

    private final transient Place place;

    public Mistake(Place place, String problem) {
        super(PrintableText.of(place + ": " + problem), null, false, false);
        this.place = place;
    }

    public Place place() {
        return place;
    }

    /** A text of the file in quotation marks, cut if it is long. */
    public static String quote(String text) {
        return '"' + (text.length() > MOST_QUOTED_CHARS ? text.substring(0, MOST_QUOTED_CHARS) + "…" : text) + '"';
    }
}
