/**
 * Durable workflows: pipelines that continue after a crash of their program, of a node or of the whole cluster. Start
 * at {@link io.mobula.workflow.Workflow}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A <b>workflow</b> is a named pipeline of <b>steps</b>. {@link io.mobula.workflow.Workflow#define} wires them
 *       as a graph, in which an {@link io.mobula.workflow.Out} stands for a future result.
 *       {@link io.mobula.workflow.Workflow#durable} takes plain code, in which the same methods return values.
 *   <li>A step is a Java body, a {@link io.mobula.workflow.Command}, an {@link io.mobula.workflow.HttpCall}, a wait
 *       for a time or a {@link io.mobula.workflow.Signal}, or a group of steps: a map, a loop or a block.
 *   <li>A {@link io.mobula.workflow.Run} is one execution. The result of each of its steps is on disk.
 *       {@link io.mobula.workflow.Workflows} starts and finds runs.
 *   <li>A {@link io.mobula.workflow.Pool} limits how many steps use something at once, and a
 *       {@link io.mobula.workflow.Cache} reuses results of earlier runs.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.Mobula;
 * import io.mobula.workflow.*;
 *
 * static final Workflow<List<String>, Integer> LETTERS = Workflow.define("letters", (w, words) -> {
 *     var lengths = w.map("each", words, word -> w.task("length", () -> word.get().length()));
 *     return w.task("sum", () -> lengths.get().stream().mapToInt(n -> n).sum());
 * });
 *
 * static void main() {
 *     try (Mobula mobula = Mobula.connect()) {
 *         Run<Integer> run = Workflows.on(mobula).startOnce("monday", LETTERS, List.of("manta", "ray"));
 *         IO.println(run.result()); // 8
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>In a graph, a body depends on the steps whose {@code Out} it captures.</b> All other steps run at the same
 *       time.
 *   <li><b>The code between steps must do the same each time</b>, because it runs again when a run continues. Use
 *       {@code w.now()} and {@code w.random()} in plain code, and read files and services inside bodies.
 *   <li><b>A body runs at least once.</b> A crash may come between its effect and its record, and by default a failed
 *       task is tried three more times. Pass {@link io.mobula.workflow.StepContext#idempotencyKey} to outside
 *       services, or use {@code atMostOnce()}.
 *   <li><b>On a cluster a run outlives its program</b> and keeps its code. Without one it stops with the program, and
 *       continues at the next {@code startOnce} with its key.
 * </ul>
 *
 * <p>The manual has the common cases and the limits in {@code docs/workflows.md}.
 *
 * <h2>Implementation</h2>
 *
 * <p>The package also holds the internal classes that stored runs name, and those that need them or the hidden members of its public classes. All others are in subpackages. The package has seven rooms: basics, stores, assets, bodies, definitions, runs and data. {@code RoomsTest} lists the classes of each, and keeps a room from using a later one.
 *
 * <p>Depends on the API and on {@code io.mobula.run}, the engine.
 */
@NullMarked
package io.mobula.workflow;

import org.jspecify.annotations.NullMarked;
