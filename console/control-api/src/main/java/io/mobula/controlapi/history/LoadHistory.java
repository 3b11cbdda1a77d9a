package io.mobula.controlapi.history;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.operation.Backend;
import io.mobula.report.ClusterUse;
import io.mobula.report.NodeUse;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The load of the cluster in each minute of the last day. Each hour has a stream of the journal, which a later hour
 * replaces. Any server may write; the first sample of a minute counts.
 */
public record LoadHistory(Journal whole) {
    public static final Duration INTERVAL = Duration.ofMinutes(1);
    static final Duration KEPT = Duration.ofDays(1);
    private static final String PREFIX = ProjectJournal.CLUSTER_FOLDER + "history/";
    private static final long STREAMS = KEPT.toHours() + 1;

    /** @param time the beginning of the minute */
    public record Load(Instant time, double cpus, long tasksWaiting) {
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

        private static void write(RecordWriter out, Load load) {
            out.number(load.time.getEpochSecond())
                    .number(Double.doubleToLongBits(load.cpus))
                    .number(load.tasksWaiting);
        }

        private static Load read(RecordReader in) {
            return new Load(Instant.ofEpochSecond(in.number()), Double.longBitsToDouble(in.number()), in.number());
        }
    }

    public static LoadHistory of(Backend backend) {
        return new LoadHistory(RunStorage.of(backend.session()).wholeJournal());
    }

    public void add(Load load) {
        String name = PREFIX + load.hour() % STREAMS;
        Optional<Journal.Stream> stream = whole.find(name);
        List<Load> ofHour = stream.stream()
                .flatMap(LoadHistory::loads)
                .filter(earlier -> earlier.hour() == load.hour())
                .collect(Collectors.toCollection(ArrayList::new));
        if (ofHour.stream().anyMatch(earlier -> earlier.time.equals(load.time))) return;
        ofHour.add(load);
        new RunStore(RecordJournal.ofPrivate(whole))
                .commit(new Transaction()
                        .expect(name, stream.map(Journal.Stream::version).orElse(Journal.ABSENT))
                        .setHeader(
                                name,
                                new RecordWriter().list(ofHour, Load::write).toBytes()));
    }

    /** The samples of the day before this time, the oldest first. */
    List<Load> before(Instant now) {
        return whole.listAll(PREFIX).stream()
                .flatMap(LoadHistory::loads)
                .filter(load -> load.time.isAfter(now.minus(KEPT)) && !load.time.isAfter(now))
                .sorted(Comparator.comparing(Load::time))
                .toList();
    }

    private static Stream<Load> loads(Journal.Stream stream) {
        return new RecordReader(stream.header()).list(Load::read).stream();
    }
}
