package io.mobula.services;

import io.mobula.attach.client.WatchClient;
import io.mobula.cli.watch.WatchSource.JobTrace;
import io.mobula.cli.watch.WatchSource.NodeWork;
import io.mobula.core.control.ClusterView;
import io.mobula.core.message.Demand;
import io.mobula.report.TaskBar;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Asks all nodes and executors about one job. */
final class JobTraces {
    private static final long MICROS_PER_MILLI = 1_000;

    private record Heard(WatchAnswer.Job answer, long skewMicros) {}

    private JobTraces() {}

    /** @param bars the nodes share this number of latest tasks */
    static JobTrace read(EachNode all, String job, int bars) {
        List<ClusterView.Node> nodes = all.entry().view().nodes();
        var ask = new WatchAsk.Job(job, Math.ceilDiv(bars, Math.max(1, nodes.size())));
        EachNode.Answers<Heard> answers = all.each((_, client) -> hear(client, ask));
        var work = new ArrayList<NodeWork>();
        for (EachNode.Answer<Heard> own : answers.given()) {
            ClusterView.Node node = own.node();
            if (node.process().isExecutor()) continue;
            long skewMicros = own.value().skewMicros;
            List<TaskBar> latest = answers.given().stream()
                    .filter(each -> each.node().process().node().equals(node.process()))
                    .flatMap(each -> each.value().answer.bars().stream())
                    .toList();
            double cpus = (double) node.capacity().units("cpu") / Demand.UNIT;
            work.add(new NodeWork(node.name(), cpus, own.value().answer.history(), latest)
                    .shifted(-skewMicros / MICROS_PER_MILLI));
        }
        // Executors have their node's name. They come and go with jobs, and only the nodes have the counts.
        var silent = new LinkedHashSet<>(answers.silent());
        work.forEach(node -> silent.remove(node.node()));
        return new JobTrace(work, List.copyOf(silent));
    }

    private static Heard hear(WatchClient client, WatchAsk.Job ask) {
        return new Heard(client.ask(ask, Duration.ZERO, WatchAnswer.Job.class), NodeTrace.skewMicros(client));
    }
}
