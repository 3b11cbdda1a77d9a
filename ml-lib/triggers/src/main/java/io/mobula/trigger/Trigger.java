package io.mobula.trigger;

import io.mobula.api.CheckReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.log.RunSummary;
import io.mobula.run.view.Words;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.core.Interval;
import io.mobula.trigger.core.Schedule;
import io.mobula.trigger.files.FileFilter;
import io.mobula.trigger.files.PathText;
import io.mobula.trigger.files.S3Access;
import io.mobula.trigger.files.S3Listing;
import io.mobula.trigger.log.Source;
import io.mobula.workflow.RunInterval;
import io.mobula.workflow.RunStatus;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The events that start a workflow: the times of a schedule, the requests of a webhook, new files, the ends of other
 * runs, or the state of assets. {@link Triggers#set} stores it.
 *
 * {@snippet :
 * Trigger nights = Trigger.cron("nights", "30 2 * * *", ZoneId.of("Europe/Berlin")).overlap(Overlap.SKIP);
 * }
 *
 * <p>Failure: all methods throw {@link IllegalArgumentException} for a value that cannot be used, and for an option of
 * another kind of trigger. Thread safety: immutable.
 */
@CheckReturnValue
public final class Trigger {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,99}");
    private static final Duration LONGEST_TIME = Duration.ofDays(3_660);
    private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59Z");
    private static final int MOST_LOCATION_CHARS = 2_000;
    private static final int MAX_ASSETS = 100;
    private static final Duration POLL = Duration.ofSeconds(10);

    private final String name;
    private final Source source;
    private final Overlap overlap;
    private final boolean startsPaused;
    /** Whether a schedule's rule for missed times follows its other options. */
    private final boolean hasDefaultMissed;

    Trigger(String name, Source source, Overlap overlap) {
        this(name, source, overlap, false, false);
    }

    private Trigger(String name, Source source, Overlap overlap, boolean startsPaused, boolean hasDefaultMissed) {
        this.hasDefaultMissed = hasDefaultMissed;
        this.startsPaused = startsPaused;
        this.name = checkName("trigger", name);
        this.source =
                hasDefaultMissed && source instanceof Source.Times times ? withDefaultMissed(times, overlap) : source;
        this.overlap = Objects.requireNonNull(overlap);
    }

    /** A time without a run leaves a gap in the data. Only a schedule whose options leave out times anyway can do without one. */
    private static Source withDefaultMissed(Source.Times times, Overlap overlap) {
        boolean leavesOutTimes = overlap == Overlap.SKIP
                || overlap == Overlap.REPLACE
                || times.unless().isPresent();
        return new Source.Times(times.schedule(), leavesOutTimes ? Missed.LAST : Missed.ALL, times.unless());
    }

    /**
     * The times of a cron expression with five fields. A local time that does not exist fires once, right after the gap;
     * one that exists twice fires once. An expression for every hour keeps its pace when the clock changes.
     */
    public static Trigger cron(String name, String expression, ZoneId zone) {
        return times(name, Cron.parse(expression, zone));
    }

    /** Fires at the multiples of the period since 1970, so 15 minutes give :00, :15, :30 and :45. */
    public static Trigger every(String name, Duration period) {
        return times(name, new Interval(checkTime("period", period).toMillis()));
    }

    /**
     * Fires one time: at this time, or as soon as possible if it has passed, also after a pause or an outage. The run is
     * scheduled for this time. Setting the trigger again fires it again only with another time.
     */
    public static Trigger once(String name, Instant time) {
        if (time.getNano() != 0 || time.getEpochSecond() < 1 || time.isAfter(LAST_TIME))
            throw new IllegalArgumentException(
                    "The time is " + time + ": it must be a whole second after the start of 1970, up to the year 9999");
        return new Trigger(name, new Source.Once(time), Overlap.QUEUE);
    }

    private static Trigger times(String name, Schedule schedule) {
        return new Trigger(name, new Source.Times(schedule, Missed.ALL, Optional.empty()), Overlap.QUEUE, false, true);
    }

    /**
     * Requests to {@code POST /api/v1/webhooks/NAME} of the control API.
     *
     * @param secret the name of the stored secret with which the requests are signed
     */
    public static Trigger webhook(String name, String secret) {
        return new Trigger(name, new Source.Webhook(checkName("secret", secret)), Overlap.ALLOW);
    }

    /**
     * Files that appear or change from now on. One run gets up to 1,000 of them, in {@code w.cause().files()}.
     *
     * @param location the absolute path of a folder that the control nodes see, or {@code s3://bucket/folder}
     */
    public static Trigger files(String name, String location) {
        var files = new Source.NewFiles(location, Source.NewFiles.ALL, POLL, S3Access.DEFAULT);
        if (location.length() > MOST_LOCATION_CHARS)
            throw new IllegalArgumentException("A location has at most " + MOST_LOCATION_CHARS + " characters");
        if (location.contains("*"))
            throw new IllegalArgumentException("The location '" + PrintableText.of(location)
                    + "' has a star. Name only the folder, and give the pattern to 'matching'");
        if (files.isInS3()) {
            var _ = new S3Listing(location, files.s3());
        } else if (!PathText.path(location).isAbsolute())
            throw new IllegalArgumentException(
                    "Trigger %s cannot watch '%s': give an absolute path, or s3://bucket/folder"
                            .formatted(PrintableText.of(name), PrintableText.of(location)));
        return new Trigger(name, files, Overlap.QUEUE);
    }

    /**
     * The ends of another workflow's runs. The new run gets the scheduled time of the one that has ended.
     *
     * @param ends {@code SUCCEEDED}, {@code FAILED} or {@code CANCELLED}; without any, {@code SUCCEEDED}
     */
    public static Trigger after(String name, String workflow, RunStatus.State... ends) {
        List<RunSummary.State> states = Arrays.stream(ends)
                .map(end -> RunSummary.State.valueOf(end.name()))
                .distinct()
                .sorted()
                .toList();
        if (!states.stream().allMatch(RunSummary.State::hasEnded))
            throw new IllegalArgumentException(
                    "A run ends as SUCCEEDED, FAILED or CANCELLED, and not as one of " + states);
        var source = new Source.RunEnds(
                checkName("workflow", workflow), states.isEmpty() ? List.of(RunSummary.State.SUCCEEDED) : states);
        return new Trigger(name, source, Overlap.ALLOW);
    }

    /**
     * Fires once for each time of a schedule that has no successful run this long afterwards: whether its run is still running,
     * has failed, is queued or was never started. The new run gets that scheduled time. The late run is not stopped.
     *
     * @param schedule the name of a trigger with a schedule
     */
    public static Trigger deadline(String name, String schedule, Duration within) {
        return new Trigger(
                name,
                new Source.Deadline(checkName("trigger", schedule), checkTime("deadline", within)),
                Overlap.ALLOW);
    }

    /**
     * Keeps an asset of the trigger's workflow fresh: starts a {@link io.mobula.workflow.Refresh} when the asset or one of
     * its partitions is missing or stale. One refresh runs at a time. A job that fails is tried again within 15 minutes.
     */
    public static Trigger stale(String name, String asset) {
        return new Trigger(name, new Source.Stale(AssetTexts.checkAsset(asset), POLL), Overlap.QUEUE);
    }

    /**
     * Starts a run when each of these assets has another version than at the previous firing, or than when the trigger was
     * set. It waits while one of them is blocked.
     */
    public static Trigger changed(String name, String... assets) {
        List<String> sorted = Arrays.stream(assets)
                .map(AssetTexts::checkAsset)
                .distinct()
                .sorted()
                .toList();
        if (sorted.isEmpty() || sorted.size() > MAX_ASSETS)
            throw new IllegalArgumentException(
                    "A trigger watches 1 to " + MAX_ASSETS + " assets, and not " + sorted.size());
        return new Trigger(name, new Source.Changed(sorted, POLL), Overlap.QUEUE);
    }

    /** Default: {@code QUEUE} for schedules, files and assets, {@code ALLOW} for webhooks, deadlines and the ends of runs. */
    public Trigger overlap(Overlap rule) {
        if (source instanceof Source.Stale) throw onlyFor("triggers that start a run, and not a refresh", "overlap");
        return new Trigger(name, source, rule, startsPaused, hasDefaultMissed);
    }

    /**
     * The trigger is paused when it is first stored, until {@link Triggers#resume}. One that exists keeps its state, so this is
     * no part of the stored trigger, and {@link #equals} ignores it.
     */
    public Trigger startPaused() {
        return new Trigger(name, source, overlap, true, hasDefaultMissed);
    }

    public boolean startsPaused() {
        return startsPaused;
    }

    /** For schedules. Default: {@code ALL}; with the overlap {@code SKIP} or {@code REPLACE} or with an "unless", {@code LAST}. */
    public Trigger missed(Missed rule) {
        Source.Times times = schedule("missed");
        var changed = new Source.Times(times.schedule(), Objects.requireNonNull(rule), times.unless());
        return new Trigger(name, changed, overlap, startsPaused, false);
    }

    /** For schedules: starts a run only if the other trigger has had no cause within this time before. */
    public Trigger unlessFired(String trigger, Duration within) {
        return unless(Source.Arrival.Kind.FIRED, checkName("trigger", trigger), within);
    }

    /** For schedules: starts a run only if no run of the workflow has succeeded within this time before. */
    public Trigger unlessSucceeded(String workflow, Duration within) {
        return unless(Source.Arrival.Kind.SUCCEEDED, checkName("workflow", workflow), within);
    }

    private Trigger unless(Source.Arrival.Kind kind, String other, Duration within) {
        Source.Times times = schedule("unless");
        var arrival = new Source.Arrival(kind, other, checkTime("time to look back", within));
        return with(new Source.Times(times.schedule(), times.missed(), Optional.of(arrival)));
    }

    /** For files: a pattern such as {@code *.csv}. One with a slash applies to the path below the location,
     * where two stars and a slash stand for any number of folders, also none. */
    public Trigger matching(String glob) {
        var _ = new FileFilter(glob);
        Source.NewFiles files = newFiles("matching");
        return with(new Source.NewFiles(files.location(), glob, files.interval(), files.s3()));
    }

    /** For files and assets: the time between two looks. A file counts when two show it the same. Default: 10 s. */
    public Trigger pollEvery(Duration interval) {
        Duration time = checkTime("time between listings", interval);
        return with(
                switch (source) {
                    case Source.NewFiles files -> new Source.NewFiles(files.location(), files.glob(), time, files.s3());
                    case Source.Stale stale -> new Source.Stale(stale.asset(), time);
                    case Source.Changed changed -> new Source.Changed(changed.assets(), time);
                    case Source.Times _, Source.Once _, Source.Webhook _, Source.Deadline _, Source.RunEnds _ ->
                        throw onlyFor("files and assets", "pollEvery");
                });
    }

    /** For files in S3: the bucket's region. Default: {@code us-east-1}. */
    public Trigger region(String region) {
        if (!region.matches("[a-z0-9-]{1,50}"))
            throw new IllegalArgumentException("'" + PrintableText.of(region) + "' is no region, such as eu-central-1");
        return withS3("region", s3 -> new S3Access(region, s3.endpoint(), s3.keyIdSecret(), s3.keySecret()));
    }

    /** For files in S3: the address of a server other than Amazon's. */
    public Trigger endpoint(URI endpoint) {
        if (!endpoint.toString().matches("https?://[^@?#]{1,500}") || endpoint.getHost() == null)
            throw new IllegalArgumentException(
                    "An endpoint is an HTTP address without a user or a query, such as https://s3.example.org");
        return withS3(
                "endpoint", s3 -> new S3Access(s3.region(), endpoint.toString(), s3.keyIdSecret(), s3.keySecret()));
    }

    /** For files in S3: the names of the secrets with the access key's id and with its secret. Default: no keys. */
    public Trigger credentials(String keyIdSecret, String keySecret) {
        return withS3(
                "credentials",
                s3 -> new S3Access(
                        s3.region(), s3.endpoint(), checkName("secret", keyIdSecret), checkName("secret", keySecret)));
    }

    public String name() {
        return name;
    }

    public Overlap overlap() {
        return overlap;
    }

    /** The zone of a cron expression; UTC for all other triggers. */
    public ZoneId zone() {
        return source instanceof Source.Times times ? times.schedule().zone() : ZoneOffset.UTC;
    }

    /** The expression of a trigger that {@link #cron} has made. */
    public Optional<String> cronExpression() {
        return source instanceof Source.Times times && times.schedule() instanceof Cron cron
                ? Optional.of(cron.expression())
                : Optional.empty();
    }

    /** The period of a trigger that {@link #every} has made. */
    public Optional<Duration> period() {
        return source instanceof Source.Times times && times.schedule() instanceof Interval(long millis)
                ? Optional.of(Duration.ofMillis(millis))
                : Optional.empty();
    }

    /** The condition of {@link #unlessFired} or {@link #unlessSucceeded} in words. */
    public Optional<String> skipCondition() {
        return source instanceof Source.Times times ? times.unless().map(Source.Arrival::toString) : Optional.empty();
    }

    /** The next times of the schedule, or the time of {@link #once}; empty for other triggers. */
    public List<Instant> timesAfter(Instant after, int count) {
        if (source instanceof Source.Once(Instant time))
            return time.isAfter(after) && count > 0 ? List.of(time) : List.of();
        if (!(source instanceof Source.Times times)) return List.of();
        return LongStream.iterate(after.toEpochMilli(), times.schedule()::next)
                .skip(1)
                .limit(count)
                .mapToObj(Instant::ofEpochMilli)
                .toList();
    }

    /** The last interval of the schedule that is complete at this time; empty for triggers other than {@link #cron} and {@link #every}. */
    public Optional<RunInterval> intervalAt(Instant time) {
        return source.intervalAt(time.toEpochMilli()).map(found -> new RunInterval(found.start(), found.end()));
    }

    /** The events in words, such as "cron 30 2 * * * (Europe/Berlin)". */
    public String description() {
        return source.toString();
    }

    /** The kind of its events: schedule, once, deadline, webhook, files, after, changed or stale. */
    public String kind() {
        return source.kind();
    }

    /** The options in words, such as "overlap: queue; missed: last". */
    public String options() {
        String rule = "overlap: " + Words.of(overlap);
        return switch (source) {
            case Source.Times times -> rule + "; missed: " + Words.of(times.missed());
            case Source.NewFiles files -> rule + "; looks every " + Words.time(files.interval());
            case Source.Changed changed -> rule + "; looks every " + Words.time(changed.interval());
            case Source.Stale stale -> "looks every " + Words.time(stale.interval());
            case Source.Once _, Source.Webhook _, Source.Deadline _, Source.RunEnds _ -> rule;
        };
    }

    Source source() {
        return source;
    }

    private Trigger with(Source changed) {
        return new Trigger(name, changed, overlap, startsPaused, hasDefaultMissed);
    }

    private Trigger withS3(String option, UnaryOperator<S3Access> change) {
        if (!(source instanceof Source.NewFiles files && files.isInS3())) throw onlyFor("files in S3", option);
        return with(new Source.NewFiles(files.location(), files.glob(), files.interval(), change.apply(files.s3())));
    }

    private Source.Times schedule(String option) {
        if (source instanceof Source.Times times) return times;
        throw onlyFor("schedules", option);
    }

    private Source.NewFiles newFiles(String option) {
        if (source instanceof Source.NewFiles files) return files;
        throw onlyFor("files", option);
    }

    private IllegalArgumentException onlyFor(String kind, String option) {
        return new IllegalArgumentException(
                PrintableText.of("'" + option + "' is only for " + kind + ", and trigger " + name + " is: " + source));
    }

    static String checkName(String of, String name) {
        if (NAME.matcher(name).matches()) return name;
        throw new IllegalArgumentException("'" + PrintableText.of(name) + "' cannot be the name of a " + of
                + ": use up to 100 letters, digits, '.', '_' and '-', and begin with a letter or a digit");
    }

    private static Duration checkTime(String what, Duration time) {
        if (time.toSeconds() < 1 || time.toNanosPart() != 0 || time.compareTo(LONGEST_TIME) > 0)
            throw new IllegalArgumentException(
                    "The " + what + " is " + time + ": it must be whole seconds, from 1 s to 10 years");
        return time;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Trigger trigger
                && name.equals(trigger.name)
                && source.equals(trigger.source)
                && overlap == trigger.overlap;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, source, overlap);
    }

    @Override
    public String toString() {
        return name + ": " + description() + "; " + options();
    }
}
