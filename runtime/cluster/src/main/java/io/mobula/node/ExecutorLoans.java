package io.mobula.node;

import io.mobula.attach.message.LoanNotifier;
import io.mobula.control.client.ControlClient;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.ResourceLender;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.process.LocalProcess;
import io.mobula.process.NodeLender;
import io.mobula.project.ShareKeeper;
import io.mobula.project.usage.UsageReporter;
import io.mobula.system.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lends a node's resources to its executors. Runs on its own thread, so a request never waits for a message to another executor. */
final class ExecutorLoans implements AutoCloseable {
    private final ExecutorService thread = Threads.executor("mobula-lender");
    final ShareKeeper shares;
    private volatile Consumer<HostEvent> nodeHost = _ -> {};
    private volatile Demand lentDevices = Demand.NONE;

    // Only that thread uses the fields below.
    private final ResourceLender lender;
    private final Map<ProcessId, LoanNotifier> notifiers = new HashMap<>();

    ExecutorLoans(ControlClient control, Demand capacity) {
        shares = new ShareKeeper(control, capacity);
        lender = new ResourceLender(capacity);
    }

    /** The parts of the GPUs that the node's processes have now. */
    Demand lentDevices() {
        return lentDevices;
    }

    /** Lends GPUs to the node's own process too. */
    void serve(LocalProcess node) {
        nodeHost = node.core().host()::accept;
        began(node.self(), notifierOf(node));
        var reporter = new UsageReporter(node, report -> shares.reported(node.self(), report));
        shares.began(node.self(), allowances -> later(() -> reporter.accept(allowances)));
        node.setLender(new NodeLender() {
            @Override
            public void borrow(Demand lacking) {
                asked(node.self(), lacking);
            }

            @Override
            public void giveBack(Demand units) {
                gaveBack(node.self(), units);
            }
        });
    }

    /** Passes the lender's orders to the core of a process. */
    static LoanNotifier notifierOf(LocalProcess process) {
        return new LoanNotifier() {
            @Override
            public void lent(Demand units) {
                process.core().host().accept(new HostEvent.Lent(units));
            }

            @Override
            public void wantedBack(Demand units) {
                process.core().host().accept(new HostEvent.WantedBack(units));
            }
        };
    }

    /** Keeps the GPUs of a bundle until its process has ended. */
    void processStarted(BundleReserved bundle) {
        later(() -> nodeHost.accept(new HostEvent.BundleProcessStarted(bundle)));
    }

    void processEnded(BundleReserved bundle) {
        later(() -> nodeHost.accept(new HostEvent.BundleProcessEnded(bundle)));
    }

    /** Uses this class's thread, because the caller may hold a lock that the core's effects take. */
    private void later(Runnable tellNode) {
        perform(() -> {
            tellNode.run();
            return List.of();
        });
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
        shares.ended(executor);
        perform(() -> {
            notifiers.remove(executor);
            return lender.ended(executor);
        });
    }

    private void perform(Supplier<List<ResourceLender.Order>> what) {
        try {
            thread.execute(() -> {
                List<ResourceLender.Order> orders = what.get();
                lentDevices = lender.lentDevices();
                orders.forEach(this::tell);
            });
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
        shares.close();
    }
}
