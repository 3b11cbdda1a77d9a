package io.mobula.run;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Serves the commands and events of a copied run. Accepts every write, and keeps only the run's ending. */
final class DryRunJournal implements Journal {
    /** These commands would stop a dry run before it has reached the recorded steps. */
    private static final List<RunCommand> HIDDEN = List.of(RunCommand.Control.PAUSE, RunCommand.Control.KILL);

    private final Map<String, List<byte[]>> streams;
    private volatile Optional<Ending> ending = Optional.empty();

    DryRunJournal(RunCopy run) {
        String id = run.summary().id();
        List<byte[]> commands = run.commands().all().stream()
                .filter(command -> !HIDDEN.contains(command))
                .map(RecordCodec::bytes)
                .toList();
        streams = Map.of(Streams.COMMANDS.of(id), commands, Streams.EVENTS.of(id), run.events());
    }

    Optional<Ending> ending() {
        return ending;
    }

    @Override
    public CompletableFuture<OptionalLong> write(Transaction transaction) {
        for (Transaction.Part part : transaction.parts())
            if (part instanceof Transaction.Append append && part.stream().startsWith(Streams.RUN.of()))
                ending = Optional.of(RecordCodec.read(append.record(), Ending.class));
        return CompletableFuture.completedFuture(OptionalLong.of(1));
    }

    @Override
    public Changes changes(String prefix, String after, long transaction) {
        return new Changes(List.of(), 0, Optional.empty(), ABSENT);
    }

    @Override
    public List<byte[]> read(String name, long from) {
        return streams.getOrDefault(name, List.of()).stream().skip(from).toList();
    }

    @Override
    public Optional<Stream> find(String name) {
        return Optional.empty();
    }

    @Override
    public List<Stream> list(String prefix, String after) {
        return List.of();
    }

    @Override
    public CompletableFuture<Void> changed(String name, long version) {
        return new CompletableFuture<>();
    }
}
