package io.mobula.run;

import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Commands;
import io.mobula.run.log.CopiedEvents;
import io.mobula.run.log.RepeatedKey;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.record.DryStart;
import java.util.ArrayList;
import java.util.NavigableMap;
import java.util.Optional;

/** Starts a run as a copy of an ended one, followed by a retry. The copy needs nothing of the old run afterwards. */
public record RunReplays(RunClient client) {
    /**
     * Returns the id of the new run; empty if the old one has changed, or another start was faster.
     *
     * @param retry the change that would retry the old run from that step
     */
    public Optional<String> tryStart(RunStore.Stored old, String step, RunClient.Change retry) {
        RunSummary.Identity identity = old.summary().identity();
        Commands earlier = client.store().commands(identity.id());
        if (earlier.all().isEmpty()) return Optional.empty();
        var commands = new ArrayList<RunCommand>();
        earlier.all().forEach(command -> copy(command, identity.id()).ifPresent(commands::add));
        commands.addAll(retry.commands());
        commands.add(new RunCommand.CopiedFrom(identity.id(), step));

        var run = new RunClient.NewRun(
                identity.workflow(),
                nextKey(identity),
                earlier.start(),
                new Commands(commands).definition(),
                retry.summary().program());
        if (DryStart.isOn())
            throw client.endDryStart("A replay of run " + identity.id(), run, commands, Optional.of(identity.id()));
        var events = new CopiedEvents(client.store(), client.storage());
        CopiedEvents.Saved saved = events.save(identity.id());
        Optional<String> started = client.tryStart(run, id -> {
            Transaction change = old.ifUnchanged();
            RunStore.appendCommands(change, id, commands);
            saved.giveTo(id, change);
            return change;
        });
        started.ifPresent(events::finish);
        return started;
    }

    /** Signals get other ids, so that a sender can use its own again for a wait that is repeated. */
    private static Optional<RunCommand> copy(RunCommand command, String run) {
        return switch (command) {
            case RunCommand.Send sent ->
                Optional.of(new RunCommand.Send(sent.name(), run + "/" + sent.id(), sent.payload(), sent.isJson()));
            case RunCommand.Define _, RunCommand.Restart _, RunCommand.Mark _, RunCommand.CopiedFrom _ ->
                Optional.of(command);
            case RunCommand.Start _, RunCommand.SkipPause _, RunCommand.Control _ -> Optional.empty();
        };
    }

    private String nextKey(RunSummary.Identity old) {
        if (old.key().isEmpty()) return "";
        RepeatedKey key = RepeatedKey.parse(old.key());
        NavigableMap<RepeatedKey, String> runs = RepeatedKey.runs(client.store(), old.workflow(), key.first());
        return (runs.isEmpty() ? key : runs.lastKey()).next().toString();
    }
}
