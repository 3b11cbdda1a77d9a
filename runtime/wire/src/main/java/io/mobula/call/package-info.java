/**
 * Sessions between living processes over sockets, and the handshake that begins every connection.
 *
 * <p>May depend on {@code core.id}, {@code api.error}, Protobuf, slf4j.
 *
 * <p>Concurrency: a session has two roles, each a lock: <em>reading</em> (fill, parse, call the handler) and <em>writing</em>. The monitor of an {@link io.mobula.call.Outbound} guards
 * frames not yet acknowledged and is held for the length of one encoding, never over IO. These threads take the roles:
 *
 * <table>
 *   <caption>Which thread runs when</caption>
 *   <tr><th>state<th>dialed end<th>accepted end
 *   <tr><td>no connection<td>{@code session-to-…} dials<td>none; {@code handshake} attaches the next connection
 *   <tr><td>a thread waits for an answer<td>that thread writes and reads; further waiters sleep until it wakes them<td>it sleeps, and {@code reader-N} reads
 *   <tr><td>frames move<td>{@code session-to-…} writes and reads every 200 µs<td>{@code reader-N} reads, runs short tasks and writes; every 200 µs {@code reader-monitor} writes the frames of other threads, and every 2 ms while there are none
 *   <tr><td>a task takes long<td>–<td>{@code reader-monitor} gives the connection to another {@code reader-N}
 *   <tr><td>no frame for 2 ms<td>{@code session-to-…} sleeps until input or a {@code nudge}<td>{@code reader-N} sleeps until input
 *   <tr><td>no frame for some seconds<td colspan="2">the connection is <em>parked</em>: its thread leaves, and {@code session-idle} watches the socket and reads signs of life. Any other input, a {@code nudge} or the connection's end starts a thread
 * </table>
 *
 * <p>In every state, a sender writes by itself once 16 KiB are unwritten, and {@code session-silence} sends the signs of life.
 *
 * <ol>
 *   <li>SES-1 A frame is handed to the handler once, in the order of {@code send}, however often the connection breaks.
 *   <li>SES-2 A chunk lives until each of its frames is acknowledged, so that frames that the peer did not receive can be sent again.
 *   <li>SES-3 Handler calls of one session never overlap; a thread within the handler that finds the socket full reads frames, but does not pass them to the handler.
 *   <li>SES-4 A session ends by {@code close}, by a death or by a refusal; never by a timeout.
 *   <li>SES-5 {@code ended} is called exactly once, and last.
 *   <li>SES-6 Over a network each end writes at least every {@link io.mobula.call.SilenceRule#pingAfter}, and closes a connection on which it has read nothing for {@link io.mobula.call.SilenceRule#lostAfter}.
 *   <li>SES-7 An idle connection has no thread of its own, and the monitor does not tick for it. It stays open, so either end can send at any time.
 * </ol>
 */
@NullMarked
package io.mobula.call;

import org.jspecify.annotations.NullMarked;
