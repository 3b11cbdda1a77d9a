package io.mobula.bench;

import com.sun.net.httpserver.HttpServer;
import io.mobula.api.Mobula;
import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.notification.Notifications;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Measures how soon the end of a run reaches a notification's receiver and a dependent run. The cluster has one node. */
final class RunEndDelays {
    private static final Benchmark NOTIFIED =
            Benchmark.millis("triggers, end notified, median", "from the end of a run until a webhook has its message");
    private static final Benchmark DEPENDENT = Benchmark.millis(
            "triggers, dependent running, median", "the same until the code of a dependent run begins");
    static final Part PART = new Part(List.of(NOTIFIED, DEPENDENT), (_, results) -> measure(results));

    private static final int WARM_UP_RUNS = 5;
    private static final int RUNS = 31;

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    private static final class Work {
        static final Workflow<Void, Long> FIRST =
                Workflow.durable("first", Void.class, (w, _) -> w.now().toEpochMilli());
        static final Workflow<Void, Long> SECOND =
                Workflow.durable("second", Void.class, (w, _) -> w.now().toEpochMilli());
    }

    private RunEndDelays() {}

    private static void measure(Results results) throws IOException, InterruptedException {
        var arrivals = new LinkedBlockingQueue<Long>();
        var loopback = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        HttpServer receiver = HttpServer.create(loopback, 0, "/", exchange -> {
            arrivals.add(System.currentTimeMillis());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        receiver.start();
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2);
                Mobula mobula = Mobula.connect(cluster.options())) {
            var url = URI.create("http://127.0.0.1:" + receiver.getAddress().getPort());
            measure(mobula, Channel.webhook(url), arrivals, results);
        } finally {
            receiver.stop(0);
        }
    }

    private static void measure(Mobula mobula, Channel channel, BlockingQueue<Long> arrivals, Results results)
            throws IOException, InterruptedException {
        Workflows workflows = Workflows.on(mobula);
        Notifications notifications = Notifications.on(mobula);
        Triggers.on(mobula).set(Trigger.after("next", "first"), Work.SECOND);
        var random = new Random(1);
        var notified = new ArrayList<Long>();
        var dependent = new ArrayList<Long>();
        for (int number = 1; number <= WARM_UP_RUNS + RUNS; number++) {
            // Each run has a new rule, because a rule holds back its sixth message within a minute.
            String rule = "rule-" + number;
            notifications.set(
                    Notification.of(rule, channel).forWorkflow("first").on(Notification.Event.SUCCEEDED));
            Thread.sleep(300 + random.nextInt(200));
            long endMillis = workflows.start(Work.FIRST, null).result();
            Long arrivedMillis = arrivals.poll(2, TimeUnit.MINUTES);
            if (arrivedMillis == null) throw new IOException("The end of run first-" + number + " was not notified");
            String second = "second-" + number;
            while (workflows.find(Work.SECOND, second).isEmpty()) Thread.sleep(50);
            long begunMillis = workflows.find(Work.SECOND, second).orElseThrow().result();
            notifications.remove(rule);
            if (number <= WARM_UP_RUNS) continue;
            notified.add(arrivedMillis - endMillis);
            dependent.add(begunMillis - endMillis);
        }
        results.add(NOTIFIED, TriggerCosts.percentile(notified, 50));
        results.add(DEPENDENT, TriggerCosts.percentile(dependent, 50));
    }
}
