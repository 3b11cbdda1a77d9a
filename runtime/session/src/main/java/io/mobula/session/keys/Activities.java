package io.mobula.session.keys;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.Activity;
import io.mobula.api.spi.KeyAdmin.FailedWork;
import io.mobula.api.spi.KeyAdmin.LastError;
import io.mobula.api.spi.KeyAdmin.Load;
import io.mobula.api.spi.KeyAdmin.Totals;
import io.mobula.core.keys.KeyLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Reports the {@link Activity} of a shard, and adds up those of several. */
final class Activities {
    static final Activity OF_SILENT_SHARD = new Activity(List.of(), List.of(), new Totals(0, 0, 0, 0, 0), 1);

    private static final Comparator<Load> BUSIEST_FIRST = Comparator.<Load>comparingLong(
                    load -> TimeUnit.MILLISECONDS.toSeconds(load.runningMillis()))
            .thenComparingInt(Load::waitingCalls)
            .thenComparingDouble(Load::callsPerSecond)
            .reversed()
            .thenComparing(Load::key);

    private Activities() {}

    static Activity of(KeyShard shard, Retries retries, Optional<String> key) {
        List<KeyLoad<KeyTurn>> used = shard.turns()
                .ask(core -> key.isEmpty()
                        ? core.loads(System.nanoTime())
                        : core.load(key.get(), System.nanoTime()).stream().toList());
        Map<String, LastError> errors = shard.errors().copy();
        key.ifPresent(only -> errors.keySet().retainAll(Set.of(only)));
        var loads = new ArrayList<Load>();
        for (KeyLoad<KeyTurn> each : used)
            loads.add(new Load(
                    each.key(),
                    each.running().map(KeyTurn::name),
                    TimeUnit.NANOSECONDS.toMillis(each.runningNanos()),
                    each.waiting(),
                    each.callsPerSecond(),
                    Optional.ofNullable(errors.remove(each.key()))));
        errors.forEach((asleep, error) -> loads.add(new Load(asleep, Optional.empty(), 0, 0, 0, Optional.of(error))));
        var totals = new Totals(
                used.stream().filter(KeyLoad::isAwake).count(),
                loads.stream().mapToLong(Load::waitingCalls).sum(),
                loads.stream().mapToDouble(Load::callsPerSecond).sum(),
                loads.stream().mapToLong(Load::runningMillis).max().orElse(0),
                0);
        return sum(List.of(new Activity(loads, List.of(), totals, 0), retries.report(key)));
    }

    static Activity sum(List<Activity> parts) {
        return new Activity(
                parts.stream()
                        .flatMap(part -> part.busiest().stream())
                        .sorted(BUSIEST_FIRST)
                        .limit(KeyAdmin.MAX_PARTS)
                        .toList(),
                parts.stream()
                        .flatMap(part -> part.failed().stream())
                        .sorted(Comparator.comparingInt(FailedWork::attempts).reversed())
                        .limit(KeyAdmin.MAX_PARTS)
                        .toList(),
                parts.stream().map(Activity::totals).reduce(Activities::sum).orElseThrow(),
                parts.stream().mapToInt(Activity::silentShards).sum());
    }

    private static Totals sum(Totals one, Totals other) {
        return new Totals(
                one.awakeKeys() + other.awakeKeys(),
                one.waitingCalls() + other.waitingCalls(),
                one.callsPerSecond() + other.callsPerSecond(),
                Math.max(one.longestCallMillis(), other.longestCallMillis()),
                one.failedWork() + other.failedWork());
    }
}
