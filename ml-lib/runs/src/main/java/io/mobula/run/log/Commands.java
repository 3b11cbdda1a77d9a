package io.mobula.run.log;

import java.util.List;
import java.util.Optional;

/** The commands of a run, in the order in which they were stored. */
public record Commands(List<RunCommand> all) {
    public RunCommand.Start start() {
        return ofType(RunCommand.Start.class).getFirst();
    }

    public RunCommand.Define definition() {
        return findDefinition().orElseThrow();
    }

    /** The newest code. A run that exists only within its program has none. */
    public Optional<RunCommand.Define> findDefinition() {
        return ofType(RunCommand.Define.class).reversed().stream().findFirst();
    }

    /** The version of the workflow with which an attempt has begun. */
    public Optional<Integer> versionOf(RunEvent.Began attempt) {
        Optional<Integer> version = Optional.empty();
        int generation = 0;
        for (RunCommand command : all) {
            if (command instanceof RunCommand.Restart && ++generation > attempt.generation()) break;
            if (command instanceof RunCommand.Define code
                    && (generation < attempt.generation() || code.sinceMillis() <= attempt.atMillis()))
                version = code.version();
        }
        return version;
    }

    /** The retries of the run. Their number is its generation. */
    public List<RunCommand.Restart> restarts() {
        return ofType(RunCommand.Restart.class);
    }

    /** Present if the run is a replay of another one. */
    public Optional<RunCommand.CopiedFrom> origin() {
        return ofType(RunCommand.CopiedFrom.class).reversed().stream().findFirst();
    }

    /** The retries that were not copied from another run. */
    public List<RunCommand.Restart> ownRestarts() {
        return new Commands(all.subList(origin().map(all::lastIndexOf).orElse(0), all.size())).restarts();
    }

    /** The last cancel or kill since the last retry. */
    public Optional<RunCommand> stop() {
        return all.reversed().stream()
                .takeWhile(command -> !(command instanceof RunCommand.Restart))
                .filter(command -> command == RunCommand.Control.CANCEL || command == RunCommand.Control.KILL)
                .findFirst();
    }

    public boolean hasSignal(String name, String id) {
        return ofType(RunCommand.Send.class).stream()
                .anyMatch(sent -> sent.name().equals(name) && sent.id().equals(id));
    }

    public <C extends RunCommand> List<C> ofType(Class<C> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
