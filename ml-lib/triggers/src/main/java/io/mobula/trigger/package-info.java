/**
 * Starts workflows by schedules, webhooks, new files, the ends of other runs and the state of assets. Start at
 * {@link io.mobula.trigger.Triggers}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A {@link io.mobula.trigger.Trigger} has a name and says when to start a run.
 *       {@link io.mobula.trigger.Triggers} stores it with a workflow and its input.
 *   <li>A <b>cause</b> is one reason for a run: a time of the schedule, a request, some files, or the end of a run.
 *       The workflow reads it with {@code w.cause()} and {@code w.scheduledFor()}.
 *   <li>A {@link io.mobula.trigger.Backfill} starts a run for each past time of a schedule, or for each partition.
 *       {@link io.mobula.trigger.Backfills} starts and watches it.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.Mobula;
 * import io.mobula.trigger.*;
 * import io.mobula.workflow.Workflow;
 *
 * static final Workflow<String, String> REPORT = Workflow.durable("report", String.class, (w, region) -> {
 *     LocalDate day = LocalDate.ofInstant(w.scheduledFor(), ZoneOffset.UTC);
 *     return w.task("write", () -> "Sales of " + region + " on " + day);
 * });
 *
 * static void main() throws InterruptedException {
 *     try (Mobula mobula = Mobula.connect()) {
 *         Triggers.on(mobula).set(Trigger.cron("nights", "30 2 * * *", ZoneOffset.UTC), REPORT, "north");
 *
 *         Backfills backfills = Backfills.on(mobula);
 *         String id = backfills.start(Backfill.ofDates("nights", LocalDate.of(2025, 3, 1), LocalDate.of(2025, 3, 3)));
 *         IO.println(backfills.await(id, _ -> {}).succeeded()); // 3
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>A cause starts at most one run</b>, whatever process dies.
 *   <li><b>On a cluster a trigger outlives its program.</b> Without one it works while the program that has set it
 *       runs.
 *   <li><b>Call {@code set} again after each change of the code.</b> The trigger keeps its progress, its queue and its
 *       pause.
 *   <li><b>By default, the runs of a schedule or of files wait for each other</b>, and after an outage each
 *       missed time runs. {@code overlap} and {@code missed} change that.
 * </ul>
 *
 * <p>The manual has the common cases and the limits in {@code docs/triggers.md}.
 *
 * <h2>Implementation</h2>
 *
 * <p>Depends on the API, {@code io.mobula.workflow} and the engine. The packages below this one are internal.
 */
@NullMarked
package io.mobula.trigger;

import org.jspecify.annotations.NullMarked;
