/**
 * Tells people and programs when a run fails, waits for a signal, or is slow. Start at
 * {@link io.mobula.notification.Notifications}.
 *
 * <h2>Concepts</h2>
 *
 * <ul>
 *   <li>A {@link io.mobula.notification.Notification} is a named rule: which events of which workflows go to which
 *       channel.
 *   <li>An {@link io.mobula.notification.Notification.Event} is something that happens to a run.
 *   <li>A {@link io.mobula.notification.Channel} delivers the messages: a webhook, Slack, mail or a command.
 * </ul>
 *
 * <h2>Example</h2>
 *
 * {@snippet :
 * import io.mobula.api.Mobula;
 * import io.mobula.notification.*;
 *
 * static void main() {
 *     try (Mobula mobula = Mobula.connect()) {
 *         Channel slack = Channel.slack("slack-url"); // the name of a secret: mobula secret set slack-url
 *         Notifications.on(mobula).set(Notification.of("team", slack)
 *                 .forWorkflow("nightly")
 *                 .on(Notification.Event.FAILED, Notification.Event.SLOW)
 *                 .slowAfter(Duration.ofHours(2)));
 *     }
 * }
 * }
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li><b>A message is sent at least once.</b> It is stored first, and repeated for about four hours if the channel
 *       fails.
 *   <li><b>On a cluster a rule outlives its program</b>, because a control node sends the messages. Without one, the
 *       program sends them until its session closes.
 *   <li><b>A rule stores only the names of secrets</b>, and reads their values for each attempt.
 *   <li><b>Many events at once become summaries</b>: after five messages, one a minute.
 * </ul>
 *
 * <p>The manual has the common cases and the limits in {@code docs/notifications.md}.
 *
 * <h2>Implementation</h2>
 *
 * <p>Depends on the API, the engine, and the signatures of {@code io.mobula.trigger}. The packages below this one are
 * internal.
 */
@NullMarked
package io.mobula.notification;

import org.jspecify.annotations.NullMarked;
