package io.mobula.session.host;

import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import io.mobula.core.process.Port;
import io.mobula.process.ActorHost;
import io.mobula.process.LocalProcess;
import io.mobula.system.LazyLogger;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** The actors that live in this process. */
public final class ActorHosting implements ActorHost {
    private static final long DROP_LIMIT_NANOS = 2_000_000_000;
    private static final long LOOK_NANOS = 500_000;
    private static final Logger LOG = LazyLogger.of(ActorHosting.class);

    private final LocalProcess process;
    private final JobRuntimes runtimes;
    private final String node;
    /** The lives that were started here and are not dropped and closed yet. One may still close while the actor's next one runs. */
    private final ConcurrentHashMap<ActorId, List<ActorInstance>> lives = new ConcurrentHashMap<>();

    private final DeadProcesses dead = new DeadProcesses();

    public ActorHosting(LocalProcess process, JobRuntimes runtimes, String node) {
        this.process = process;
        this.runtimes = runtimes;
        this.node = node;
        process.setActorHost(this);
    }

    LocalProcess process() {
        return process;
    }

    JobRuntimes runtimes() {
        return runtimes;
    }

    String node() {
        return node;
    }

    @Override
    public void make(HostedActor actor) {
        var life = new ActorInstance(actor, this);
        actor.shell = life;
        lives.merge(
                actor.spec.id(),
                List.of(life),
                (earlier, _) -> Stream.concat(earlier.stream(), Stream.of(life)).toList());
        var fetch = new DirectoryRequest.FetchCreation(actor.spec.id(), actor.epoch);
        Port<HostEvent> host = process.core().host();
        var _ = process.directory().askForLong(fetch).thenAccept(reply -> {
            if (reply instanceof DirectoryReply.Creation creation)
                process.runner().start(run -> life.make(creation, run));
            else host.accept(forgotten(actor));
        });
    }

    private static HostEvent forgotten(HostedActor actor) {
        return new HostEvent.ActorFailed(
                actor, ActorEnd.FORGOTTEN, "the directory does not know it any more", Opaque.EMPTY);
    }

    @Override
    public void actorDied(ActorId actor) {
        for (ActorInstance life : lives.getOrDefault(actor, List.of())) life.actorDied();
    }

    @Override
    public void begins(HostedTask call) {
        if (call.actor != null && call.actor.shell instanceof ActorInstance life) life.begins(call);
    }

    @Override
    public void diedEarlier(ProcessSet processes) {
        dead.startWith(processes);
    }

    @Override
    public void callerDied(ProcessId process) {
        dead.add(process);
        for (List<ActorInstance> ofActor : lives.values()) ofActor.forEach(life -> life.callerDied(process));
    }

    /** Whether this caller of an earlier life has died. If it is not known to, {@link #callerDied} tells of its death. */
    boolean isDead(ProcessId caller) {
        if (dead.contains(caller)) return true;
        process.directory().follow(caller);
        return false;
    }

    @Override
    public void drop(HostedActor actor) {
        if (!(actor.shell instanceof ActorInstance life)) return;
        life.drop(() -> {
            lives.computeIfPresent(actor.spec.id(), (_, all) -> {
                List<ActorInstance> rest =
                        all.stream().filter(other -> other != life).toList();
                return rest.isEmpty() ? null : rest;
            });
            if (actor.gpuUnits() > 0) process.core().host().accept(new HostEvent.ActorDropped(actor));
        });
    }

    @Override
    public void awaitDropped() {
        long end = System.nanoTime() + DROP_LIMIT_NANOS;
        while (!lives.isEmpty() && System.nanoTime() < end) LockSupport.parkNanos(this, LOOK_NANOS);
        lives.keySet().forEach(left -> LOG.warn("{} is still in a call or in close(); no longer waiting for it", left));
    }

    /** Called when the record of a task hosted here is removed. */
    public static void ended(HostedTask task) {
        if (task.actor != null && task.actor.shell instanceof ActorInstance life) life.forgotten(task);
    }
}
