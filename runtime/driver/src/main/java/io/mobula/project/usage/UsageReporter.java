package io.mobula.project.usage;

import io.mobula.core.host.HostEvent;
import io.mobula.core.share.Allowances;
import io.mobula.core.share.UsageReport;
import io.mobula.process.LocalProcess;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Passes allowances to the core of a process. From the first ones on, it reports each change of the usage to the node. */
public final class UsageReporter implements Consumer<Allowances> {
    public static final Duration INTERVAL = Duration.ofMillis(50);

    private final LocalProcess process;
    private final Consumer<UsageReport> node;
    private final AtomicBoolean started = new AtomicBoolean();

    /** @param node may block */
    public UsageReporter(LocalProcess process, Consumer<UsageReport> node) {
        this.process = process;
        this.node = node;
    }

    @Override
    public void accept(Allowances allowances) {
        process.core().host().accept(new HostEvent.Allowed(allowances));
        if (!started.getAndSet(true)) reportLater(new UsageReport(0, Map.of()));
    }

    private void reportLater(UsageReport last) {
        var _ = process.timers().after(INTERVAL.toNanos(), () -> {
            UsageReport now = process.reports().usage();
            if (now.equals(last)) reportLater(last);
            else
                Threads.virtual("mobula-usage").start(() -> {
                    node.accept(now);
                    reportLater(now);
                });
        });
    }
}
