package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueDigest;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.Models;
import io.mobula.yaml.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Hashes the parts of one deploy, from a file of deployments or from Java. The folder in which its files lie does not count. */
final class EntryHash {
    /** Hashing needs memory for each object. An array of numbers is one object. */
    private static final int MAX_OBJECTS = 100_000;

    private final HashInput parts = new HashInput();
    private final Mobula mobula;

    EntryHash(Mobula mobula) {
        this.mobula = mobula;
    }

    /** The hash of a deploy from Java. Empty if a change could go unnoticed, as in the project of a Python class. */
    static Optional<String> ofJava(Mobula mobula, Facts facts, Blueprints blueprints, List<Path> files) {
        if (blueprints.startsProcess()) return Optional.empty();
        var hash = new EntryHash(mobula);
        try {
            RunStorage storage = RunStorage.of(mobula);
            if (!hash.addValues(storage, List.of(facts, blueprints))) return Optional.empty();
            // Replicas also get the folder and the settings of their program. Embedded versions have one program.
            if (!storage.isEmbedded()) hash.addText(storage.decider());
        } catch (IllegalArgumentException | MobulaException otherSessionOrUnshippable) {
            return Optional.empty();
        }
        for (Path file : files) {
            hash.addText(file.getFileName().toString());
            hash.addFiles(file);
        }
        for (String value : new TreeMap<>(blueprints.environment()).values())
            ProcessVariables.secretIn(value).ifPresent(hash::addSecret);
        return Optional.of(hash.toText());
    }

    /** Returns false if there are too many objects, or one that a digest knows only by its kind. */
    private boolean addValues(RunStorage storage, Object values) {
        var objects = new AtomicLong();
        var isComplete = new AtomicBoolean(true);
        ClassLoader classes = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), EntryHash.class.getClassLoader());
        ValueDigest digest = storage.digest(values, classes, part -> {
            if (objects.incrementAndGet() > MAX_OBJECTS || isHandle(part)) isComplete.set(false);
            return part instanceof SentFiles || !isComplete.get() ? "" : part;
        });
        parts.text(digest.sha256());
        return isComplete.get();
    }

    private static boolean isHandle(Object part) {
        return part instanceof ObjectRef
                || part instanceof ActorHandle
                || part instanceof Mobula
                || part instanceof PlacementGroup
                || part instanceof PlacementGroup.Bundle;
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
        addSecret(name.text());
    }

    private void addSecret(String name) {
        for (var secret : mobula.secrets().list())
            if (secret.name().equals(name)) parts.number(secret.changed().toEpochMilli());
    }

    String toText() {
        return parts.sha256();
    }
}
