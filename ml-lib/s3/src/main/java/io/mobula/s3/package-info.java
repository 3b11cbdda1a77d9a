/** Keeps the artifacts of workflows in S3, with the credentials that the AWS SDK finds. All types are safe for any thread. */
@NullMarked
package io.mobula.s3;

import org.jspecify.annotations.NullMarked;
