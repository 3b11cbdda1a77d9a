package io.mobula.node;

import io.mobula.attach.LoanNotifier;
import io.mobula.core.host.ResourceLender;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.system.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** Lends a node's resources to its executors. Runs on its own thread, so a request never waits for a message to another executor. */
final class ExecutorLoans implements AutoCloseable {
    private final ExecutorService thread = Threads.executor("mobula-lender");

    // Only that thread uses the fields below.
    private final ResourceLender lender;
    private final Map<ProcessId, LoanNotifier> notifiers = new HashMap<>();

    ExecutorLoans(Demand capacity) {
        lender = new ResourceLender(capacity);
    }

    void began(ProcessId executor, LoanNotifier notifier) {
        perform(() -> {
            notifiers.put(executor, notifier);
            return List.of();
        });
    }

    void asked(ProcessId executor, Demand lacking) {
        perform(() -> lender.asked(executor, lacking));
    }

    void gaveBack(ProcessId executor, Demand units) {
        perform(() -> lender.gaveBack(executor, units));
    }

    void ended(ProcessId executor) {
        perform(() -> {
            notifiers.remove(executor);
            return lender.ended(executor);
        });
    }

    private void perform(Supplier<List<ResourceLender.Order>> what) {
        try {
            thread.execute(() -> what.get().forEach(this::tell));
        } catch (RejectedExecutionException closed) {
            // The node is stopping, and so are its executors.
        }
    }

    private void tell(ResourceLender.Order order) {
        switch (order) {
            case ResourceLender.Order.Lend(ProcessId to, Demand units) ->
                notifiers.get(to).lent(units);
            case ResourceLender.Order.AskBack(ProcessId from, Demand units) ->
                notifiers.get(from).wantedBack(units);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
