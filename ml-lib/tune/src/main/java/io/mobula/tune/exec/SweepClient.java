package io.mobula.tune.exec;

import io.mobula.tune.AskedTrial;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.view.WatchedSweep;
import java.util.List;
import java.util.Optional;

/** Implements the methods of a sweep that send it a request. */
public interface SweepClient<C, M> extends WatchedSweep<C, M> {

    SweepAnswer send(SweepRequest request);

    /** The parameters that a trial of an open space has asked for. Call it only after {@link #results}. */
    List<Parameter> parameters(int trial);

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
