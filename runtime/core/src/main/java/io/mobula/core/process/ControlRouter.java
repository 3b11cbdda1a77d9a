package io.mobula.core.process;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.host.HostEvent;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.place.PlaceEvent;
import java.util.List;
import java.util.Optional;

/** Turns events of the control log (views, deaths, changes of the directory) into events for the aggregates of a process. */
record ControlRouter(ProcessCore core) {
    void route(ControlEvent event) {
        switch (event) {
            case ControlEvent.Viewed(var view) -> core.placer.accept(new PlaceEvent.Viewed(view));
            case ControlEvent.EarlierDeaths(long last, var processes) -> {
                core.calls.accept(new CallEvent.EarlierDeaths(processes));
                core.tasks.tellAll(new TaskEvent.EarlierDeaths(processes));
                core.refs.accept(new RefEvent.EarlierDeaths(last, processes));
            }
            case ControlEvent.Died died -> {
                core.placer.accept(new PlaceEvent.HostDied(died.process()));
                core.calls.accept(new CallEvent.ProcessDied(died.process())); // before any of its calls comes back
                core.tasks.tellAll(
                        new TaskEvent.ProcessDied(died.process(), died.detail(), died.ran(), blame(died.cause())));
                core.host.accept(new HostEvent.OwnerDied(died.process()));
                core.refs.accept(new RefEvent.Died(died.index(), died.process()));
            }
            case ControlEvent.Directed(DirectoryChange change) -> {
                change.groups().forEach(this::directed); // first: actors live in their bundles
                change.actors().forEach(this::directed);
            }
            case ControlEvent.HeardUpTo(long index) -> core.refs.accept(new RefEvent.HeardUpTo(index));
            case ControlEvent.Settled(long index) -> core.refs.accept(new RefEvent.Settled(index));
        }
    }

    private static TaskEvent.Blame blame(ControlEvent.Cause cause) {
        return switch (cause) {
            case OUT_OF_MEMORY -> TaskEvent.Blame.OUT_OF_MEMORY;
            case BLAMELESS -> TaskEvent.Blame.NONE;
            case UNREACHABLE -> TaskEvent.Blame.UNCERTAIN;
            case RESTARTED, LEFT, SESSION_LOST, CRASHED -> TaskEvent.Blame.SUSPECTED;
        };
    }

    private void directed(GroupRecord group) {
        core.placer.accept(new PlaceEvent.GroupLearned(group));
        switch (group.state()) {
            case GroupRecord.Waiting _ -> {}
            case GroupRecord.Placed(List<ProcessId> nodes) -> bundles(group, nodes);
            case GroupRecord.Ready(List<ProcessId> nodes) -> bundles(group, nodes);
            case GroupRecord.Removed _ -> core.host.accept(new HostEvent.GroupRemoved(group.id()));
        }
    }

    private void bundles(GroupRecord group, List<ProcessId> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            var bundle = new BundleId(group.id(), i);
            boolean here = nodes.get(i).equals(core.self());
            core.host.accept(
                    here
                            ? new HostEvent.BundleAssigned(
                                    bundle,
                                    group.spec().job(),
                                    group.epoch(),
                                    group.spec().bundles().get(i))
                            : new HostEvent.BundleWithdrawn(bundle, group.epoch()));
        }
    }

    private void directed(ActorRecord actor) {
        core.learned(actor);
        boolean here = actor.host().equals(Optional.of(core.self()));
        core.host.accept(here ? new HostEvent.ActorAssigned(actor.spec(), actor.epoch()) : withdrawn(actor));
    }

    private HostEvent withdrawn(ActorRecord actor) {
        if (actor.state() instanceof ActorRecord.Dead(ActorEnd cause, String detail, Opaque failure)) {
            var died = new Failure.ActorDied(actor.id(), cause, detail, failure, true);
            return new HostEvent.ActorWithdrawn(actor.id(), Integer.MAX_VALUE, died);
        }
        return new HostEvent.ActorWithdrawn(
                actor.id(), actor.epoch(), new Failure.ActorUnavailable(actor.id(), core.self()));
    }
}
