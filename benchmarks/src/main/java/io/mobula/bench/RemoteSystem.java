package io.mobula.bench;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A system on which {@code remote_functions.py} runs. */
enum RemoteSystem {
    EMBEDDED,
    CLUSTER,
    RAY,
    /** Python's own process pool, or no other process at all. */
    PLAIN;

    /** The systems of {@code --systems}, or else all but Ray. As in every table, {@code --peer} adds Ray. */
    static List<RemoteSystem> choose(List<String> words, Collection<Peer> peers) {
        var chosen = words.isEmpty() ? EnumSet.of(EMBEDDED, CLUSTER, PLAIN) : EnumSet.noneOf(RemoteSystem.class);
        for (String word : words) chosen.add(parse(word.strip()));
        if (peers.contains(Peer.RAY)) chosen.add(RAY);
        return List.copyOf(chosen);
    }

    private static RemoteSystem parse(String word) {
        return Stream.of(values())
                .filter(system -> system.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--systems must be embedded, cluster, ray or plain, not '" + word + "'"));
    }

    /** The system's name on the command line, and for the program. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
