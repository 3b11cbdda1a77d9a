package io.mobula.serve.earlier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ActorHandle;
import io.mobula.serve.monitor.VersionLabel;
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
    static Object identity(ActorHandle<?> starter) {
        return identity(starter.name().orElse(""));
    }

    static Object identity(String name) {
        int reference = name.indexOf(REFERENCE);
        Components identity = new Components()
                .with(
                        "modelReference",
                        reference < 0 ? Optional.empty() : Optional.of(name.substring(reference + REFERENCE.length())));
        Matcher parts = LABEL.matcher(name);
        if (!parts.lookingAt()) return identity.make("VersionIdentity");
        Optional<VersionLabel.Model> model = Optional.ofNullable(parts.group(3))
                .map(file -> new VersionLabel.Model(URLDecoder.decode(file, UTF_8), parts.group(4)));
        return identity.with("label", Optional.of(new VersionLabel(Long.parseLong(parts.group(1)), model)))
                .with("entryHash", Optional.ofNullable(parts.group(2)))
                .make("VersionIdentity");
    }
}
