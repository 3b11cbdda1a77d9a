/**
 * Runs a cluster in an allocation of Slurm, and provides the autoscaler's nodes as jobs. The cluster's folder lies on a
 * shared file system, and outlives the allocation.
 */
@NullMarked
package io.mobula.cli.slurm;

import org.jspecify.annotations.NullMarked;
