package io.mobula.workflow;

import io.mobula.run.asset.StoredSlice;
import io.mobula.run.log.StoredCause;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The reason why a run was started. A workflow reads it with {@code w.cause()}.
 *
 * @param source the name of the trigger or the backfill; empty for {@link Kind#NONE}
 * @param files for {@link Kind#FILES}: the absolute paths or {@code s3://} addresses, sorted
 * @param details the texts behind {@link #body}, {@link #event}, {@link #run}, {@link #state}, {@link #partition} and {@link #zone}
 */
public record Cause(Kind kind, String source, List<String> files, Map<String, String> details) {
    public enum Kind {
        /** A program or a person has started the run directly. */
        NONE,
        /** A time of a schedule has come. {@code w.scheduledFor()} returns it. */
        SCHEDULE,
        WEBHOOK,
        /** New data has arrived: files, or new versions of assets, for which {@code files} is empty. */
        FILES,
        /** Another run has ended, or one of its steps has started this run. */
        RUN,
        /** A person has fired the trigger. */
        MANUAL,
        BACKFILL,
        /** No run for the time in {@code w.scheduledFor()} has succeeded by its deadline. */
        DEADLINE
    }

    public Cause {
        files = List.copyOf(files);
        details = Collections.unmodifiableMap(new TreeMap<>(details));
    }

    static Cause of(StoredCause stored) {
        var details = new TreeMap<>(stored.details());
        // Steps take a cause as an argument, so without this detail their cached results would count as changed.
        if (stored.slice().isPresent())
            details.put("slice", String.join("\n", StoredSlice.of(stored).lines()));
        return new Cause(Kind.valueOf(stored.kind()), stored.source(), stored.files(), details);
    }

    /** The body of the webhook's request; empty for other causes. */
    public String body() {
        return details.getOrDefault("body", "");
    }

    /** The webhook's header {@code X-GitHub-Event}, which the signature does not cover; may be empty. */
    public String event() {
        return details.getOrDefault("event", "");
    }

    /** The id of the run that has ended, is late, or has started this one; empty for other causes, and if a late one has not started. */
    public String run() {
        return details.getOrDefault("run", "");
    }

    /** How that run has ended: {@code succeeded}, {@code failed} or {@code cancelled}. For a deadline also another state, or {@code not started}; {@code running} if its step has started this run. Empty for other causes. */
    public String state() {
        return details.getOrDefault("state", "");
    }

    /** The partition of a backfill or a refresh; empty for other causes, and for a backfill of times. */
    public String partition() {
        return details.getOrDefault("partition", "");
    }

    /**
     * The zone in which {@code w.scheduledFor()} is meant: that of the cron expression or of the backfill's dates, or the
     * one given to {@link Workflows#scheduledFor(java.time.ZonedDateTime)}. A run that follows another has that run's.
     */
    public Optional<ZoneId> zone() {
        return Optional.ofNullable(details.get(StoredCause.ZONE)).map(ZoneId::of);
    }
}
