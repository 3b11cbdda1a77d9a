/**
 * Finds the cluster that runs from a folder: on this machine, on hosts or in Slurm. The commands write these files, and
 * programs read them too.
 */
@NullMarked
package io.mobula.discovery;

import org.jspecify.annotations.NullMarked;
