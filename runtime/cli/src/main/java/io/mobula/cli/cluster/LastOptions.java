package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code --cpus} and {@code --set} of a cluster's last start, which the next start keeps. One that forgot them could
 * drop a protection, such as {@code tls.mode}.
 *
 * <p>The file of the settings has a line {@code KEY=VALUE} for each. A line has only the key if the value may hold a
 * password.
 */
public record LastOptions(ClusterFolder folder) {
    /** The name by which {@code --unset} forgets {@code --cpus}. */
    public static final String CPUS = "cpus";

    static final String SETTINGS = "last-overrides";

    /** A URL with a user or a query, or a text that a line cannot hold. */
    private static final Pattern NOT_SAVED = Pattern.compile("://.*[@?]|\\R");

    /** The kept settings that this start neither gives nor unsets, as {@code KEY=VALUE}. */
    public List<String> keptSettings(List<String> given, List<String> unset) {
        return others(given, unset).stream().filter(line -> line.contains("=")).toList();
    }

    /** The kept settings, followed by the given ones. Fails if the value of a setting is neither kept nor given. */
    public List<String> allSettings(List<String> given, List<String> unset) {
        List<String> missing = unsaved(given, unset);
        if (!missing.isEmpty())
            throw new CommandFailed(
                    "The last start had --set for %s, whose value was not saved. Give it again with --set, or forget it with --unset."
                            .formatted(String.join(", ", missing)));
        return Stream.concat(keptSettings(given, unset).stream(), given.stream())
                .toList();
    }

    /** Names the settings whose values are not kept, and that this start neither gives nor unsets. */
    public Optional<String> warning(List<String> given, List<String> unset) {
        List<String> missing = unsaved(given, unset);
        if (missing.isEmpty()) return Optional.empty();
        return Optional.of(ClusterRun.WARNING
                + "this start lacks the last one's --set for %s, whose value was not saved. Give it again, or put it into %s."
                        .formatted(String.join(", ", missing), folder.conf()));
    }

    public OptionalDouble keptCpus(List<String> unset) {
        List<String> lines = unset.contains(CPUS) ? List.of() : read(CPUS);
        try {
            return lines.stream().mapToDouble(Double::parseDouble).findFirst();
        } catch (NumberFormatException damaged) {
            throw new CommandFailed(
                    "%s has no number. Delete the file, or pass --cpus.".formatted(file(CPUS)), damaged);
        }
    }

    public void save(OptionalDouble cpus, List<String> settings) {
        List<String> lines = settings.stream()
                .filter(setting -> !PerNodeSettings.isPort(key(setting))) // a cluster keeps its ports by itself
                .map(setting -> NOT_SAVED.matcher(setting).find() ? key(setting) : setting)
                .toList();
        write(SETTINGS, String.join("\n", lines));
        write(CPUS, cpus.isPresent() ? cpus.getAsDouble() + "\n" : "");
    }

    private List<String> unsaved(List<String> given, List<String> unset) {
        return others(given, unset).stream().filter(line -> !line.contains("=")).toList();
    }

    private List<String> others(List<String> given, List<String> unset) {
        var replaced = new ArrayList<String>();
        given.forEach(setting -> replaced.add(key(setting)));
        unset.forEach(name -> replaced.add(key(name)));
        return read(SETTINGS).stream()
                .filter(line -> !replaced.contains(key(line)))
                .toList();
    }

    /** The key of {@code KEY=VALUE}, without the optional {@code mobula.} before it. */
    public static String key(String setting) {
        return setting.split("=", 2)[0].strip().replaceFirst("^mobula\\.", "");
    }

    private List<String> read(String name) {
        try {
            return Files.readAllLines(file(name));
        } catch (NoSuchFileException firstStart) {
            return List.of();
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot read " + file(name), failed);
        }
    }

    private void write(String name, String text) {
        try {
            AtomicFile.at(file(name)).write(text);
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot write " + file(name), failed);
        }
    }

    private Path file(String name) {
        return folder.dir().resolve(name);
    }
}
