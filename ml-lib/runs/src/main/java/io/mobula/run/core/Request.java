package io.mobula.run.core;

/**
 * An attempt that a run wants executed.
 *
 * @param label the name of the step without the numbers of items; steps with one label take similar times
 * @param atMostOnce whether the run must record the node before the attempt is sent
 * @param stopsOthers whether a failure may make the run withdraw its waiting attempts. None of them may then take the
 *     place of this one before the run knows its end
 */
public record Request<W>(AttemptId id, String label, Demand demand, boolean atMostOnce, boolean stopsOthers, W work) {}
