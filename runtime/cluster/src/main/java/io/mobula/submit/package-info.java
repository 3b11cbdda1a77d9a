/**
 * Submitted jobs on the node that runs them. Each job's driver is a separate JVM, started by the node.
 *
 * <p>{@link io.mobula.submit.JobLife} decides; {@link io.mobula.submit.SubmittedJobs} performs and answers; {@link io.mobula.submit.DriverMain} is the first class of the child. May depend on {@code
 * output}, {@code code}, {@code launch}, {@code api.error}, {@code credential}, slf4j and Jackson. Knows nothing of how questions arrive.
 *
 * <p>Concurrency: a job's state is guarded by its own lock; a platform thread for each running driver reads what it prints, a virtual one waits for its end.
 *
 * <ol>
 *   <li>JOB-1 a job that was accepted is in a file before its submitter gets the answer, and each state is in that file before it is reported;
 *   <li>JOB-2 a job ends once: later events change nothing;
 *   <li>JOB-3 no driver outlives its node: its standard input is a pipe that the node holds;
 *   <li>JOB-4 when the job has ended, its log has all output of its driver;
 *   <li>JOB-5 a job's token is invalid before its end is reported.
 * </ol>
 */
@NullMarked
package io.mobula.submit;

import org.jspecify.annotations.NullMarked;
