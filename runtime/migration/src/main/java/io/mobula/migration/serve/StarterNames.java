package io.mobula.migration.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Releases up to 0.5.0 wrote the facts about a version into the name of its starter. The first ones wrote none, or only the registered model. */
final class StarterNames {
    private static final String REFERENCE = " with model ";
    private static final Pattern LABEL =
            Pattern.compile("starter \\S+ \\S+ time=(\\d+)(?: entry=(\\w+))?(?: name=(\\S+) hash=(\\w+))?");

    private StarterNames() {}

    /** Returns a {@code VersionIdentity}. */
    static Object identity(Components beside, String name) {
        int reference = name.indexOf(REFERENCE);
        Components identity = beside.empty()
                .with(
                        "modelReference",
                        reference < 0 ? Optional.empty() : Optional.of(name.substring(reference + REFERENCE.length())));
        Matcher parts = LABEL.matcher(name);
        if (!parts.lookingAt()) return identity.make("VersionIdentity");
        Optional<Object> model = Optional.ofNullable(parts.group(3))
                .map(file -> beside.empty()
                        .with("name", URLDecoder.decode(file, UTF_8))
                        .with("hash", parts.group(4))
                        .make("monitor.VersionLabel$Model"));
        Object label = beside.empty()
                .with("deployedMillis", Long.parseLong(parts.group(1)))
                .with("model", model)
                .make("monitor.VersionLabel");
        return identity.with("label", Optional.of(label))
                .with("entryHash", Optional.ofNullable(parts.group(2)))
                .make("VersionIdentity");
    }
}
