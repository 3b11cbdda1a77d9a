/**
 * Files on disks and in S3 behind one interface (ADR 99). Internal.
 *
 * <p>A {@link io.mobula.files.Location} names a file or a folder, and a {@link io.mobula.files.FileSystem} lists, reads
 * and writes it. This package uses only the API and the JDK.
 */
@NullMarked
package io.mobula.files;

import org.jspecify.annotations.NullMarked;
