/**
 * Python classes as replicas. A {@code ReplicaProcess} sends the requests of its replica to one worker, which runs
 * {@code mobula._worker.replica}.
 */
@NullMarked
package io.mobula.python.serve;

import org.jspecify.annotations.NullMarked;
