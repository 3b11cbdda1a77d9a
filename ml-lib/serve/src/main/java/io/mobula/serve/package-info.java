/**
 * Model serving: runs copies of a plain object on a cluster, and sends them requests from HTTP or from Java. Start at
 * {@link io.mobula.serve.Serve}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A {@link io.mobula.serve.Deployment} has a name, a class, and <b>routes</b> that map HTTP paths to methods of
 *       the class.
 *   <li>A <b>replica</b> holds one object of the class. Each request goes to the less busy of two replicas.
 *   <li>A <b>listener</b> accepts HTTP requests for all deployments. A {@link io.mobula.serve.Handle} calls one
 *       deployment from Java.
 *   <li>Each {@code deploy} of a name is a <b>version</b>. It replaces the old one, or first runs beside it as a
 *       <b>canary</b>.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.Mobula;
 * import io.mobula.serve.*;
 *
 * record Text(String text) {}
 *
 * record Mood(String mood) {}
 *
 * static class MoodModel {
 *     Mood classify(Text input) {
 *         return new Mood(input.text().contains("good") ? "happy" : "calm");
 *     }
 * }
 *
 * static void main() throws InterruptedException {
 *     try (Mobula mobula = Mobula.connect(); Serve serve = Serve.on(mobula).http(8000)) {
 *         Handle<MoodModel> mood = serve.deployment("mood", MoodModel.class)
 *                 .replicas(2)
 *                 .post("/mood", Text.class, MoodModel::classify)
 *                 .deploy(MoodModel::new);
 *         IO.println(mood.call(model -> model.classify(new Text("a good day"))).get());
 *         serve.await(); // answers POST /mood until Ctrl-C
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>A replica runs one request at a time.</b> If the class is thread safe, raise {@code maxOngoing}.
 *   <li><b>A request runs at least once</b>: if its replica is lost, another one gets it. {@code maxRetries(0)} prevents
 *       that.
 *   <li><b>Closing a {@link io.mobula.serve.Serve} removes its deployments</b>, unless you have called
 *       {@link io.mobula.serve.Serve#keep}.
 *   <li><b>Routes are open</b> to everyone who reaches the listener, unless the deployment has a token.
 * </ul>
 *
 * <p>{@link io.mobula.serve.WebRequest} and {@link io.mobula.serve.WebResponse} give a route the headers and the
 * status.
 *
 * <p>The manual has the common cases and the limits in {@code docs/serve.md} and the pages that it names.
 *
 * <h2>Implementation</h2>
 *
 * <p>Serving uses four kinds of detached actors in the namespace {@code serve}:
 *
 * <ul>
 *   <li>The {@code Controller} decides which replicas run, with the rules of {@code serve.core.Fleet}.
 *   <li>A {@code Starter} for each version of a deployment has the code of that version and starts its replicas.
 *   <li>A {@code Replica} holds one object of the user and runs requests on it.
 *   <li>An {@code Ingress} listens for HTTP requests.
 * </ul>
 *
 * <p>Each ingress and each process with handles has a {@code Router}. It keeps a copy of the controller's routing {@code Table}, and sends requests to replicas with the rules of {@code serve.core.Dispatcher}.
 *
 * <p>For each canary, shadow or version with a limit for errors, the controller starts a run of the {@code RolloutWorkflow}.
 *
 * <p>The bodies of HTTP requests are sent to replicas as bytes, because only replicas have the user's classes.
 *
 * <p>The package also holds the internal classes that stored deployments name, and those that need them. All others are in subpackages.
 *
 * <p>May depend on: api, {@code workflow}, {@code run}, its subpackages, Jackson.
 *
 * <p>Concurrency: one thread owns the controller's state. Each deployment in a router has a lock for its queues; no calls are made while the lock is held. Up to {@code maxOngoing} threads call a user's object at the same time.
 */
@NullMarked
package io.mobula.serve;

import org.jspecify.annotations.NullMarked;
