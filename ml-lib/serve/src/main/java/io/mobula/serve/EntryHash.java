package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.Models;
import io.mobula.yaml.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Hashes the parts of one entry of a file of deployments. The folder in which the file lies does not count. */
final class EntryHash {
    private final HashInput parts = new HashInput();
    private final Mobula mobula;

    EntryHash(Mobula mobula) {
        this.mobula = mobula;
    }

    void addText(String text) {
        parts.text(text);
    }

    void addKeys(YamlNode node) {
        parts.flag(node.isSingle()).flag(node.isMapping());
        if (node.isSingle()) parts.text(node.text()).flag(node.typed() instanceof String);
        else if (node.isMapping())
            parts.list(node.fields(), (_, field) -> {
                parts.text(field.key().text());
                addKeys(field.value());
            });
        else parts.list(node.items(), (_, item) -> addKeys(item));
    }

    /** Adds a file, or all files below a folder. */
    void addFiles(Path root) {
        for (Path file : filesBelow(root))
            parts.text(root.relativize(file).toString())
                    .text(ofFile(mobula, file))
                    .flag(Files.isExecutable(file));
    }

    static List<Path> filesBelow(Path root) {
        try (Stream<Path> below = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return below.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException failure) {
            throw unreadable(root, failure);
        }
    }

    /** The SHA-256 hash of a file, or a hash of all files below a folder. */
    static String ofFile(Mobula mobula, Path path) {
        if (!Files.isRegularFile(path)) {
            var folder = new EntryHash(mobula);
            folder.addFiles(path);
            return folder.toText();
        }
        try {
            return RunStorage.of(mobula).hashFile(path);
        } catch (IOException failure) {
            throw unreadable(path, failure);
        }
    }

    private static UncheckedIOException unreadable(Path path, IOException failure) {
        return new UncheckedIOException("A deployment cannot read its file " + path + ": " + failure, failure);
    }

    /** An alias counts as the version that it names now, unless it is in MLflow: see {@link DeploymentFile#movedAlias}. */
    void addModel(String reference) {
        parts.text(
                DeployedModel.isInMlflow(reference)
                        ? reference
                        : Models.on(mobula).get(reference).reference());
    }

    /** A secret counts by the time at which it was set, so that the hash says nothing about its value. */
    void addSecret(YamlNode name) {
        var _ = name.checked(() -> mobula.secrets().read(name.text()));
        for (var secret : mobula.secrets().list())
            if (secret.name().equals(name.text())) parts.number(secret.changed().toEpochMilli());
    }

    String toText() {
        return parts.sha256();
    }
}
