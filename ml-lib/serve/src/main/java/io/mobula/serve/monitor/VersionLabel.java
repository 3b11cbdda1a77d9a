package io.mobula.serve.monitor;

import java.util.Optional;

/**
 * Tells an operator what a version of a deployment serves.
 *
 * @param model empty if the version has no files
 */
public record VersionLabel(long deployedMillis, Optional<Model> model) {
    /**
     * The model of a version.
     *
     * @param name a reference such as {@code delays@7}, or the name of a file or folder
     * @param hash the first digits of a file's SHA-256 hash. For a folder, they stand for the names and hashes of its files
     */
    public record Model(String name, String hash) {}
}
