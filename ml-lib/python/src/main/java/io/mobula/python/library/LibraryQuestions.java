package io.mobula.python.library;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.flow.FlowEntry;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Fields;
import io.mobula.python.values.Received;
import io.mobula.run.log.RunData;
import io.mobula.run.record.DryStart;
import io.mobula.tune.state.TrialFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes each question to its library. The arguments of a start begin with its code and a dict of its settings. */
public record LibraryQuestions(Mobula session) implements Asks {

    @Override
    public @Nullable Object answer(String name, List<Received> arguments) throws Exception {
        return switch (name) {
            case "sweep" -> new ProgramSweep(session, entry(name, arguments)).run(new Fields(arguments.get(1)));
            case "start_sweep" -> new ProgramSweep(session, entry("sweep", arguments)).startWithoutFunction();
            case "trial_files" -> {
                var sweep = new RunData(RunStorage.of(session), arguments.get(0).as(String.class));
                yield TrialFiles.copy(
                                sweep,
                                List.of(arguments.get(1).as(String[].class)),
                                Path.of(arguments.get(2).as(String.class)))
                        .stream()
                        .map(Path::toString)
                        .toList();
            }
            case "train" -> {
                FlowEntry entry = entry(name, arguments);
                yield entry.reader().train(entry, session);
            }
            case "deploy" -> entry(name, arguments).deploy(session);
            case "workflow", "retry", "register", "schedule" -> new WorkflowQuestions(session).answer(name, arguments);
            case "deployment" -> pass(arguments, new DeploymentQuestions(session));
            case "run" -> pass(arguments, new RunQuestions(arguments.get(1).held()));
            case "preview" ->
                DryStart.of(Optional.empty(), () -> {
                    var _ = pass(arguments, this);
                });
            default -> NONE.answer(name, arguments);
        };
    }

    /** The first argument is the name of the inner question. */
    private static @Nullable Object pass(List<Received> arguments, Asks inner) throws Exception {
        return inner.answer(arguments.getFirst().as(String.class), arguments.subList(1, arguments.size()));
    }

    /** No run stores this entry, so it needs no version. */
    private static FlowEntry entry(String kind, List<Received> arguments) {
        var given = new Fields(arguments.get(1));
        return new FlowEntry(arguments.getFirst().held(), kind, given.text("name"), given.text("text"), "", Map.of());
    }
}
