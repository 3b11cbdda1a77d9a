package io.mobula.tune.exec;

import io.mobula.tune.AskedTrial;
import io.mobula.tune.Domain;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;

/** Implements {@link AskedTrial} with requests to its sweep. */
final class TrialClient<C, M> implements AskedTrial<C, M> {
    private final SweepClient<C, M> sweep;
    private SweepAnswer.Accepted last;

    TrialClient(SweepClient<C, M> sweep, SweepAnswer.Accepted first) {
        this.sweep = sweep;
        this.last = first;
    }

    @Override
    public int number() {
        return last.number();
    }

    @Override
    @SuppressWarnings("unchecked") // the sweep has the space of this program
    public C config() {
        return (C) last.config();
    }

    @Override
    public <V> V suggest(String name, Domain<V> domain) {
        send(new SweepRequest.Suggest(name, domain));
        return last.parameter(name, domain);
    }

    @Override
    public boolean report(M metrics) {
        send(new SweepRequest.Tell(metrics, false));
        return !last.hasEnded();
    }

    @Override
    public void tell(M metrics) {
        send(new SweepRequest.Tell(metrics, true));
    }

    @Override
    public void prune() {
        send(new SweepRequest.Prune());
    }

    @Override
    public void fail(String cause) {
        send(new SweepRequest.Fail(cause));
    }

    private void send(SweepRequest.Action action) {
        last = sweep.send(new SweepRequest.ForTrial(number(), action)).orThrow();
    }
}
