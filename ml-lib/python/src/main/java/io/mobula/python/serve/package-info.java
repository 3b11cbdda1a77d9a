/**
 * Python classes as replicas. A {@code ReplicaProcess} sends the requests of its replica to one worker, which runs
 * {@code mobula._worker.replica}. Each request that runs at the same time has a connection of its own.
 */
@NullMarked
package io.mobula.python.serve;

import org.jspecify.annotations.NullMarked;
