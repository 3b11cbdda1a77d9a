package io.mobula.data.text;

import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remarks for the user about rows that were skipped and spellings that were assumed. */
public final class Notes {
    private static final Logger LOG = LoggerFactory.getLogger("io.mobula.data");
    private static final int MAX_LOGGED = 20;

    private final List<String> notes = new ArrayList<>();

    public void add(String place, String remark) {
        notes.add(place + ": " + remark + ".");
    }

    public List<String> all() {
        return List.copyOf(notes);
    }

    /** @param remedy says how to see the notes that are not logged */
    public void log(String remedy) {
        notes.stream().limit(MAX_LOGGED).forEach(note -> LOG.warn("{}", note));
        if (notes.size() > MAX_LOGGED) LOG.warn("There are {} more such notes. {}", notes.size() - MAX_LOGGED, remedy);
    }
}
