package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.run.log.HashInput;
import io.mobula.serve.monitor.VersionLabel;
import io.mobula.serve.spi.ProcessOwner;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/**
 * Tells the versions of a deployment apart. Only the controller has it.
 *
 * @param label empty if it is unknown
 * @param entryHash equal for deploys between which nothing has changed; empty if that is unknown
 * @param modelReference the version of a registered model, such as {@code delays@7}
 */
record VersionIdentity(Optional<VersionLabel> label, Optional<String> entryHash, Optional<String> modelReference) {
    private static final int HASH_DIGITS = 16;

    /** Describes a version that is deployed now. Reads the files of its model, unless their hashes are known. */
    static VersionIdentity of(Mobula mobula, Options options, Facts facts, Blueprints blueprints) {
        boolean mayHaveMoved =
                blueprints.image().filter(image -> !image.contains("@")).isPresent();
        Optional<String> hash = mayHaveMoved
                ? Optional.empty()
                : options.entryHash.get().or(() -> EntryHash.ofJava(mobula, facts, blueprints, options.files));
        var label = new VersionLabel(System.currentTimeMillis(), model(mobula, options, blueprints.processFactory()));
        return new VersionIdentity(Optional.of(label), hash.map(VersionIdentity::shortened), blueprints.model());
    }

    private static Optional<VersionLabel.Model> model(
            Mobula mobula, Options options, Optional<ProcessOwner.Factory> factory) {
        Optional<String> ofObject = factory.flatMap(ProcessOwner.Factory::modelVersion);
        if (ofObject.isPresent())
            return Optional.of(new VersionLabel.Model(
                    "(object)", shortened(new HashInput().text(ofObject.get()).sha256())));
        return modelFile(options, factory.flatMap(ProcessOwner.Factory::model).orElse(DeployedModel.FOLDER))
                .map(file -> new VersionLabel.Model(
                        options.model.orElse(file.getFileName().toString()),
                        shortened(EntryHash.ofFile(mobula, file))));
    }

    private static String shortened(String hash) {
        return hash.substring(0, HASH_DIGITS);
    }

    /** The deployment's file or folder with this name, or else its largest one. */
    private static Optional<Path> modelFile(Options options, String named) {
        return options.files.stream()
                .filter(file -> file.endsWith(named))
                .findFirst()
                .or(() -> options.files.stream().max(Comparator.comparingLong(VersionIdentity::sizeBytes)));
    }

    private static long sizeBytes(Path root) {
        return EntryHash.filesBelow(root).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    /** The model counts too, because an alias in MLflow may have moved. */
    boolean repeats(VersionIdentity other) {
        return entryHash.isPresent()
                && entryHash.equals(other.entryHash)
                && label.flatMap(VersionLabel::model).equals(other.label.flatMap(VersionLabel::model));
    }
}
