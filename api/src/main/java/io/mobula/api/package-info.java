/**
 * Tasks, actors and objects: the parts from which every Mobula program is built. Start at
 * {@link io.mobula.api.Mobula}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A <b>session</b>, {@link io.mobula.api.Mobula}, connects to the cluster that {@code MOBULA_ADDRESS} names.
 *       Without that variable, it connects to the hosts of {@code mobula cluster up --hosts}. If there are none, the
 *       session has one node in this JVM.
 *   <li>A <b>task</b> is a lambda, its <b>body</b>, that runs on some node.
 *   <li>An <b>actor</b> is an object that lives on one node and keeps its state between calls. An
 *       {@link io.mobula.api.ActorHandle} calls it.
 *   <li>An <b>object</b> is a stored value: one that was {@code put}, or the result of a task or a call. An
 *       {@link io.mobula.api.ObjectRef} names it, even before it exists.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.*;
 *
 * static class Tally {
 *     private int total;
 *
 *     int add(int count) {
 *         return total += count;
 *     }
 * }
 *
 * static void main() {
 *     try (Mobula mobula = Mobula.connect()) {
 *         ObjectRef<String> text = mobula.put("to be or not to be");
 *         ObjectRef<Integer> words = mobula.task().cpus(0.5).submit(() -> text.get().split(" ").length);
 *         ActorHandle<Tally> tally = mobula.actor().start(Tally::new);
 *         IO.println(tally.call(t -> t.add(words.get())).get()); // 6
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>Options come first, and the method that starts the work comes last.</b> {@code mobula.submit(body)} uses
 *       the defaults, {@code mobula.task().cpus(2).submit(body)} uses others. The same holds for {@code put},
 *       {@code start}, {@code stream} and {@code reserve}.
 *   <li><b>A body gets copies of the variables that it captures.</b> It sees the program's static fields too, but its
 *       changes to them stay in its process.
 *   <li><b>A captured ref is a dependency.</b> The body starts when the value exists.
 *   <li><b>A task may run more than once</b>, because it is repeated when its node dies. {@code maxRetries(0)}
 *       prevents that.
 *   <li><b>Calls of an actor run one at a time</b> by default, and those of one caller in their order.
 *   <li><b>Work ends with its session</b>, except for detached actors.
 * </ul>
 *
 * <p>The manual has the common cases and the limits in {@code docs/tasks.md}.
 *
 * <h2>Implementation</h2>
 *
 * <p>May depend on: {@code java.base}, {@code api.resource}, {@code api.error}, and {@code api.spi} to find the
 * runtime.
 *
 * <p>Concurrency: every type is immutable or thread safe.
 *
 * <p>Invariants: 1. An option method returns a new object and leaves its receiver unchanged. 2. No parameter and no
 * result is null, except a value whose type allows null. 3. The API throws a
 * {@link io.mobula.api.error.MobulaException}, or, when it is used wrongly, an {@code IllegalArgumentException} or
 * {@code IllegalStateException}.
 */
@CheckReturnValue
@NullMarked
package io.mobula.api;

import org.jspecify.annotations.NullMarked;
