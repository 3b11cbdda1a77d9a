/**
 * The S3 client of triggers, backups and {@code mobula-s3} (ADR 99). Internal.
 *
 * <p>The AWS SDK encodes and signs the requests, and is loaded at the first one. Those parts of it know no profile,
 * role or metadata service: a request has only the keys that its {@link io.mobula.files.s3.S3Server} gives it.
 */
@NullMarked
package io.mobula.files.s3;

import org.jspecify.annotations.NullMarked;
