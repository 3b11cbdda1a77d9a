package io.mobula.trigger.cli;

import io.mobula.trigger.Firing;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.TriggerStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** A trigger as the command line and the control API give it to scripts. */
public record TriggerJson(
        String name,
        String workflow,
        String source,
        Optional<String> cron,
        Optional<Long> periodMillis,
        Optional<String> unless,
        String options,
        String zone,
        Optional<String> input,
        boolean paused,
        List<Instant> nextTimes,
        int waiting,
        boolean behind,
        String problem,
        List<Firing> history) {
    public static TriggerJson of(TriggerStatus status) {
        Trigger trigger = status.trigger();
        return new TriggerJson(
                status.name(),
                status.workflow(),
                trigger.description(),
                trigger.cronExpression(),
                trigger.period().map(Duration::toMillis),
                trigger.skipCondition(),
                trigger.options(),
                trigger.zone().equals(ZoneOffset.UTC) ? "UTC" : trigger.zone().getId(),
                status.inputJson(),
                status.paused(),
                status.nextTimes(),
                status.waiting(),
                status.state() == TriggerStatus.State.BEHIND,
                status.problem(),
                status.history());
    }
}
