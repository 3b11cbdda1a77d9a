package io.mobula.trigger.exec;

import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.StoredCause;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Position;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fires a trigger that has only one time. The trigger's position is before that time until it has fired. */
record SingleTime(RunClient client, Starter starter, Source.Once source) implements CauseFinder {
    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        long timeMillis = source.time().toEpochMilli();
        if (trigger.state().position().handledMillis() >= timeMillis) return Optional.of(Wake.NEVER);
        if (client.now() < timeMillis) return Optional.of(Wake.NEVER.orAt(timeMillis));
        var pending = new PendingCause(
                TriggerStore.key(trigger.name(), timeMillis),
                TimeText.of(source.time(), ZoneOffset.UTC),
                timeMillis,
                Optional.empty(),
                new StoredCause(Cause.Kind.SCHEDULE.name(), trigger.name(), List.of(), Map.of()));
        starter.offer(new Starter.Offer(trigger, pending, trigger.state().at(Position.time(timeMillis))));
        return Optional.empty();
    }
}
