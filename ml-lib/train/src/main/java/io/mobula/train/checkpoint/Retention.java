package io.mobula.train.checkpoint;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which checkpoints are kept: the newest ones and the best ones.
 *
 * @param newest the number of newest checkpoints to keep, at least 1
 * @param best the number of best checkpoints to keep; one whose metric is missing, NaN or infinite is never among them
 */
record Retention(int newest, int best, Goal goal) {
    /** Limits the checkpoints that are kept only because the ranks disagree about them. The better means stay. */
    static final int MAX_UNDECIDED = 10;

    /** Whether the highest or the lowest metric is best. */
    enum Goal {
        HIGHEST,
        LOWEST
    }

    Retention {
        if (newest < 1)
            throw new IllegalArgumentException(
                    "keepNewest is " + newest + ": the newest checkpoint is always kept, so it must be 1 or more");
        if (best < 0)
            throw new IllegalArgumentException(
                    "The number of best checkpoints is " + best + ": it must not be negative");
    }

    /**
     * The properties of a checkpoint that decide whether it is kept.
     *
     * @param metricOfRanks the values behind the metric, if their weights are unknown; otherwise empty
     */
    record Entry(long step, OptionalDouble metric, List<Double> metricOfRanks) {
        private List<Double> values() {
            return metricOfRanks.isEmpty() ? List.of(metric.orElseThrow()) : metricOfRanks;
        }
    }

    /** Returns the steps of the checkpoints to keep. */
    Set<Long> kept(List<Entry> entries) {
        var kept = new TreeSet<Long>();
        entries.stream()
                .map(Entry::step)
                .sorted(Comparator.reverseOrder())
                .limit(newest)
                .forEach(kept::add);
        kept.addAll(candidates(entries, best));
        return kept;
    }

    /** The steps that may be among so many best ones, with the best mean first. There are more if the ranks disagree. */
    List<Long> candidates(List<Entry> entries, int count) {
        List<Entry> ranked = ranked(entries).toList();
        return IntStream.range(0, ranked.size())
                .filter(place -> ranked.subList(0, place).stream()
                                .filter(earlier -> isNeverWorse(
                                        earlier.values(), ranked.get(place).values()))
                                .limit(count)
                                .count()
                        < count)
                .limit((long) count + MAX_UNDECIDED)
                .mapToObj(place -> ranked.get(place).step())
                .toList();
    }

    /** Groups of different sizes have divided the rows differently, so there each value is compared with all others. */
    private boolean isNeverWorse(List<Double> these, List<Double> others) {
        for (int own = 0; own < these.size(); own++)
            for (int other = 0; other < others.size(); other++) {
                if (own != other && these.size() == others.size()) continue;
                double lead = these.get(own) - others.get(other);
                if (goal == Goal.HIGHEST ? lead < 0 : lead > 0) return false;
            }
        return true;
    }

    /** Sorts the checkpoints that have a metric, best first. With equal metrics, the older comes first. */
    private Stream<Entry> ranked(List<Entry> entries) {
        Comparator<Entry> byMetric =
                Comparator.comparingDouble(entry -> entry.metric().orElseThrow());
        return entries.stream()
                .filter(entry -> entry.metric().isPresent()
                        && Double.isFinite(entry.metric().getAsDouble()))
                .sorted((goal == Goal.HIGHEST ? byMetric.reversed() : byMetric).thenComparingLong(Entry::step));
    }
}
