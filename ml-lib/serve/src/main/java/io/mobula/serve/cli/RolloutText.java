package io.mobula.serve.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.serve.core.Split;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.monitor.VersionLabel;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Formats the rules and decisions of a deployment for {@code mobula serve status}. */
public final class RolloutText {
    private static final int DECISIONS_SHOWN = 5;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

    private RolloutText() {}

    public static List<String> lines(RolloutDetails details) {
        var lines = new ArrayList<String>();
        details.autoscaling()
                .ifPresent(scaling -> lines.add("Scales from " + scaling.minReplicas() + " to " + scaling.maxReplicas()
                        + " replicas, for "
                        + scaling.targetOngoing()
                                .map(requests -> plain(requests) + " ongoing requests each")
                                .orElseGet(() -> "a latency of "
                                        + plain(scaling.targetLatencyMillis().orElseThrow()) + " ms")));
        details.candidate()
                .ifPresent(candidate -> lines.add("Version " + candidate.version()
                        + (candidate.kind() == Split.Kind.CANARY
                                ? " is a canary and answers "
                                : " is a shadow and gets copies of ")
                        + candidate.percent() + " % of the requests"));
        details.rollbackVersion()
                .ifPresent(version -> lines.add("A rollback returns to version " + version
                        + details.errorLimit()
                                .map(share -> ", automatically if errors rise by " + plain(100 * share)
                                        + " % of the requests")
                                .orElse("")));
        List<RolloutDetails.Decision> all = details.decisions();
        for (RolloutDetails.Decision decision : all.subList(Math.max(0, all.size() - DECISIONS_SHOWN), all.size()))
            lines.add(TIME.format(Instant.ofEpochMilli(decision.atMillis())) + "  " + decision.text());
        return lines;
    }

    static String line(long version, VersionLabel label) {
        return "version " + version
                + label.model()
                        .map(model -> " has model " + PrintableText.of(model.name()) + ", hash " + model.hash() + ",")
                        .orElse(" was")
                + " deployed " + TIME.format(Instant.ofEpochMilli(label.deployedMillis()));
    }

    private static String plain(double number) {
        return new BigDecimal(number, new MathContext(6)).stripTrailingZeros().toPlainString();
    }
}
