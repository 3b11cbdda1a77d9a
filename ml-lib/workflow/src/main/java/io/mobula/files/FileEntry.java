package io.mobula.files;

import java.io.Serializable;
import java.time.Instant;

/**
 * A file at one moment.
 *
 * @param written the time of its last write; S3 may give only whole seconds
 * @param version changes with the contents: the ETag in S3, and a text with the size and the time on a disk. Stored
 *     hashes cover it, so its form must stay
 */
public record FileEntry(Location location, long sizeBytes, Instant written, String version) implements Serializable {}
