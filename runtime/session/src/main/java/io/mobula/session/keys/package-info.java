/**
 * Actors by key. The keys of one name are divided among a fixed number of shards, which are detached actors. So the
 * directory places them, restarts them and keeps the order of calls. A shard runs the calls of each key in turn, and keeps
 * the state of all its keys in the journal.
 *
 * <p>A caller has a {@code KeyClient} with a route to each shard. A process that runs shards has a {@code ShardHost} for
 * each version of a definition. A {@code KeyShard} makes a {@code KeyTurn} of each call, which runs when {@code
 * core.keys.ShardTurns} says so. Its changes go to {@code ShardCommits}. A call to another key passes {@code TurnCalls} and the {@code Outbox}, and
 * leaves an entry in the {@code Receipts} of the called shard.
 *
 * <p>May depend on the other packages of {@code session}, and on {@code entries}. Rules: KEY-1 to KEY-16 in
 * {@code docs/protocols.md}.
 */
@NullMarked
package io.mobula.session.keys;

import org.jspecify.annotations.NullMarked;
