/**
 * The partitions of assets as plain values: which exist, and which of an input's partitions a step reads. All is pure.
 *
 * <p>Depends on {@code run.log} for the stored forms.
 */
@NullMarked
package io.mobula.run.partition;

import org.jspecify.annotations.NullMarked;
