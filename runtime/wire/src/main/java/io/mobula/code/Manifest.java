package io.mobula.code;

import java.util.ArrayList;
import java.util.List;

/**
 * A class path described by the hashes of its jars, in order.
 *
 * <p>A folder of classes is packed into a jar whose bytes depend only on its content.
 */
public record Manifest(List<Entry> entries) {
    /** Ends the name of the first entry of saved code. Names do not count for the identity of a build. */
    static final String SAVED = " (saved)";

    public Manifest {
        entries = List.copyOf(entries);
    }

    /** This class path, marked as the saved code of another program than the driver. */
    public Manifest asSaved() {
        if (entries.isEmpty() || isSaved()) return this;
        var marked = new ArrayList<>(entries);
        Entry first = entries.getFirst();
        marked.set(0, new Entry(first.name + SAVED, first.sha256, first.sizeBytes));
        return new Manifest(marked);
    }

    /** The names of the jars, without the mark of saved code. */
    public List<String> names() {
        return entries.stream()
                .map(Entry::name)
                .map(name -> name.endsWith(SAVED) ? name.substring(0, name.length() - SAVED.length()) : name)
                .toList();
    }

    boolean isSaved() {
        return !entries.isEmpty() && entries.getFirst().name.endsWith(SAVED);
    }

    /**
     * One jar.
     *
     * @param name the name of the file or folder on the driver, for messages
     * @param sha256 in lower-case hex
     */
    public record Entry(String name, String sha256, long sizeBytes) {}
}
