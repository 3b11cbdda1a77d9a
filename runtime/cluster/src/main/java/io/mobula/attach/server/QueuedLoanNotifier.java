package io.mobula.attach.server;

import io.mobula.attach.message.LoanNotifier;
import io.mobula.attach.message.ToDriver;
import io.mobula.core.message.Demand;
import io.mobula.core.share.Allowances;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Tells an executor what the node lends. Messages are queued and sent in order, so the node does not wait for an
 * executor that is paused.
 */
final class QueuedLoanNotifier implements LoanNotifier {
    private final Consumer<ToDriver> send;
    private final Executor threads;
    private CompletableFuture<Void> told = CompletableFuture.completedFuture(null);

    QueuedLoanNotifier(Consumer<ToDriver> send, Executor threads) {
        this.send = send;
        this.threads = threads;
    }

    @Override
    public void lent(Demand units) {
        tell(new ToDriver.Lent(units));
    }

    @Override
    public void wantedBack(Demand units) {
        tell(new ToDriver.WantedBack(units));
    }

    @Override
    public void allowed(Allowances allowances) {
        tell(new ToDriver.Allowed(allowances));
    }

    synchronized CompletableFuture<Void> flushed() {
        return told;
    }

    private synchronized void tell(ToDriver message) {
        told = told.thenRunAsync(() -> send.accept(message), threads);
    }
}
