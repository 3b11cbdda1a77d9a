package io.mobula.controlapi.history;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.operation.Backend;
import io.mobula.report.ClusterUse;
import io.mobula.report.NodeUse;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The load of the cluster in each minute of the last day. Each hour has a stream of the journal, which a later hour
 * replaces. Any server may write; the first sample of a minute counts.
 */
public record LoadHistory(RecordJournal whole) {
    public static final Duration INTERVAL = Duration.ofMinutes(1);
    static final Duration KEPT = Duration.ofDays(1);
    private static final String PREFIX = ProjectJournal.CLUSTER_FOLDER + "history/";
    private static final long STREAMS = KEPT.toHours() + 1;

    /** @param time the beginning of the minute */
    public record Load(
            @Field(1) Instant time,
            @Field(2) double cpus,
            @Field(3) long tasksWaiting) {
        public Load {
            time = time.truncatedTo(ChronoUnit.MINUTES);
        }

        public static Load of(ClusterUse use, Instant now) {
            return new Load(
                    now,
                    use.nodes().stream()
                            .flatMap(node -> node.resources().stream())
                            .filter(resource -> resource.name().equals("cpu"))
                            .mapToDouble(NodeUse.Resource::used)
                            .sum(),
                    use.openTasks().entrySet().stream()
                            .filter(tasks -> !tasks.getKey().runs())
                            .mapToLong(Map.Entry::getValue)
                            .sum());
        }

        private long hour() {
            return ChronoUnit.HOURS.between(Instant.EPOCH, time);
        }
    }

    /** The header of an hour's stream. */
    @StoredRecord(99)
    record Hour(@Field(1) List<Load> loads) {
        /** Adds a sample unless its minute has one, and drops the samples of another hour. */
        private Hour with(Load load) {
            if (loads.stream().anyMatch(earlier -> earlier.time.equals(load.time))) return this;
            Stream<Load> ofHour = loads.stream().filter(earlier -> earlier.hour() == load.hour());
            return new Hour(Stream.concat(ofHour, Stream.of(load)).toList());
        }
    }

    public static LoadHistory of(Backend backend) {
        return new LoadHistory(RecordJournal.ofAllProjects(RunStorage.of(backend.session())));
    }

    public void add(Load load) {
        whole.update(
                PREFIX + load.hour() % STREAMS,
                Hour.class,
                hour -> Optional.of(hour.orElse(new Hour(List.of())).with(load)));
    }

    /** The samples of the day before this time, the oldest first. */
    List<Load> before(Instant now) {
        return whole.headers(PREFIX, Hour.class).stream()
                .flatMap(header -> header.value().stream())
                .flatMap(hour -> hour.loads.stream())
                .filter(load -> load.time.isAfter(now.minus(KEPT)) && !load.time.isAfter(now))
                .sorted(Comparator.comparing(Load::time))
                .toList();
    }
}
