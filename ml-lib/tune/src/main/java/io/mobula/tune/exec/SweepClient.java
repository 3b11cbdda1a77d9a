package io.mobula.tune.exec;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.RunData;
import io.mobula.tune.AskedTrial;
import io.mobula.tune.Result;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.state.TrialFiles;
import io.mobula.tune.view.WatchedSweep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Implements the methods of a sweep that send it a request. */
public interface SweepClient<C, M> extends WatchedSweep<C, M> {

    SweepAnswer send(SweepRequest request);

    /** The parameters that a trial of an open space has asked for. Call it only after {@link #results}. */
    List<Parameter> parameters(int trial);

    /** The records of the sweep. Empty if it is not saved. */
    Optional<RunData> saved();

    @Override
    default List<Path> copyFiles(String trial, Path folder) throws IOException {
        int number = soFar().stream().map(Result::id).toList().indexOf(trial);
        if (number < 0)
            throw new IllegalArgumentException(
                    "Sweep " + name() + " has no trial '" + PrintableText.of(trial) + "'. Give the id of a result");
        Optional<RunData> data = saved();
        return data.isEmpty() ? List.of() : TrialFiles.copy(data.get(), new TrialFiles(data.get()).of(number), folder);
    }

    @Override
    default String add(C config) {
        return send(new SweepRequest.Add(config)).orThrow().id();
    }

    @Override
    default Optional<AskedTrial<C, M>> ask() {
        SweepAnswer answer = send(new SweepRequest.Ask());
        return answer instanceof SweepAnswer.NoTrialLeft
                ? Optional.empty()
                : Optional.of(new TrialClient<>(this, answer.orThrow()));
    }

    @Override
    default AskedTrial<C, M> asked(int number) {
        return new TrialClient<>(
                this,
                send(new SweepRequest.ForTrial(number, new SweepRequest.Read())).orThrow());
    }
}
