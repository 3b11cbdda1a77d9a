package io.mobula.trigger;

import static io.mobula.trigger.Refusals.assertRefused;
import static io.mobula.workflow.RunStatus.State.CANCELLED;
import static io.mobula.workflow.RunStatus.State.FAILED;
import static io.mobula.workflow.RunStatus.State.RUNNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.trigger.files.S3Access;
import io.mobula.trigger.log.Source;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TriggerTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);

    private static final Trigger CRON = Trigger.cron("t", "30 2 * * *", BERLIN);
    private static final Trigger EVERY = Trigger.every("t", Duration.ofMinutes(15));
    private static final Trigger ONCE = Trigger.once("t", NOON);
    private static final Trigger WEBHOOK = Trigger.webhook("t", "key");
    private static final Trigger FOLDER = Trigger.files("t", "/inbox");
    private static final Trigger BUCKET = Trigger.files("t", "s3://sales/in/");
    private static final Trigger AFTER = Trigger.after("t", "load");
    private static final Trigger DEADLINE = Trigger.deadline("t", "nights", Duration.ofHours(3));
    private static final Trigger STALE = Trigger.stale("t", "orders");
    private static final Trigger CHANGED = Trigger.changed("t", "prices", "orders", "prices");
    private static final List<Trigger> ALL =
            List.of(CRON, EVERY, ONCE, WEBHOOK, FOLDER, BUCKET, AFTER, DEADLINE, STALE, CHANGED);

    @Test
    void eachKindDescribesItselfWithItsDocumentedDefaults() {
        assertEquals(
                List.of(
                        "t: cron 30 2 * * * (Europe/Berlin); overlap: queue; missed: all",
                        "t: every 15 min; overlap: queue; missed: all",
                        "t: once at 2026-03-01T12:00:00Z; overlap: queue",
                        "t: webhook signed with the secret key; overlap: allow",
                        "t: files in /inbox; overlap: queue; looks every 10 s",
                        "t: files in s3://sales/in/; overlap: queue; looks every 10 s",
                        "t: after load: succeeded; overlap: allow",
                        "t: deadline of nights: 3 h; overlap: allow",
                        "t: stale orders; looks every 10 s",
                        "t: changed orders and prices; overlap: queue; looks every 10 s"),
                ALL.stream().map(Trigger::toString).toList());
    }

    @Test
    void aPeriodIsDescribedWithoutRounding() {
        Map.of(90, "every 90 s", 5_400, "every 90 min", 7_200, "every 2 h", 3_601, "every 3601 s")
                .forEach((seconds, text) -> assertEquals(
                        text, Trigger.every("t", Duration.ofSeconds(seconds)).description()));
    }

    private static void assertOnlyFor(Set<Trigger> kinds, UnaryOperator<Trigger> option) {
        for (Trigger trigger : ALL) {
            if (kinds.contains(trigger)) assertNotEquals(trigger, option.apply(trigger));
            else assertRefused("is only for", () -> option.apply(trigger));
        }
    }

    @Test
    void anOptionChangesTheTriggerOrIsRefused() {
        assertOnlyFor(Set.of(CRON, EVERY), trigger -> trigger.missed(Missed.NONE));
        assertOnlyFor(Set.of(CRON, EVERY), trigger -> trigger.unlessFired("other", HOUR));
        assertOnlyFor(Set.of(CRON, EVERY), trigger -> trigger.unlessSucceeded("other", HOUR));
        assertOnlyFor(Set.of(FOLDER, BUCKET), trigger -> trigger.matching("*.csv"));
        assertOnlyFor(Set.of(FOLDER, BUCKET, STALE, CHANGED), trigger -> trigger.pollEvery(HOUR));
        assertOnlyFor(Set.of(BUCKET), trigger -> trigger.region("eu-central-1"));
        assertOnlyFor(Set.of(BUCKET), trigger -> trigger.endpoint(URI.create("https://s3.example.org")));
        assertOnlyFor(Set.of(BUCKET), trigger -> trigger.credentials("id", "key"));
    }

    @Test
    void aLaterOptionKeepsTheEarlierOnes() {
        List<UnaryOperator<Trigger>> options = List.of(
                Trigger::startPaused,
                trigger -> trigger.region("eu-central-1"),
                trigger -> trigger.matching("*.csv"),
                trigger -> trigger.endpoint(URI.create("https://s3.example.org")),
                trigger -> trigger.pollEvery(HOUR),
                trigger -> trigger.credentials("id", "key"),
                trigger -> trigger.overlap(Overlap.SKIP));
        var access = new S3Access("eu-central-1", "https://s3.example.org", "id", "key");
        for (List<UnaryOperator<Trigger>> order : List.of(options, options.reversed())) {
            Trigger trigger = BUCKET;
            for (UnaryOperator<Trigger> option : order) trigger = option.apply(trigger);
            assertEquals(new Source.NewFiles("s3://sales/in/", "*.csv", HOUR, access), trigger.source());
            assertEquals(Overlap.SKIP, trigger.overlap());
            assertTrue(trigger.startsPaused());
        }
        assertEquals(
                CRON.missed(Missed.ALL).unlessFired("data", HOUR),
                CRON.unlessFired("data", HOUR).missed(Missed.ALL));
    }

    @Test
    void equalityCountsOnlyWhatIsStored() {
        assertFalse(EVERY.startsPaused());
        assertEquals(EVERY, EVERY.startPaused());
        assertEquals(EVERY.hashCode(), EVERY.startPaused().hashCode());
        assertEquals(Trigger.after("t", "a", FAILED, CANCELLED), Trigger.after("t", "a", CANCELLED, FAILED, FAILED));
        assertNotEquals(EVERY, Trigger.every("other", Duration.ofMinutes(15)));
        assertNotEquals(EVERY, EVERY.overlap(Overlap.SKIP));
    }

    @Test
    void onlySchedulesHaveTheFieldsOfASchedule() {
        assertEquals(Optional.of("30 2 * * *"), CRON.cronExpression());
        assertEquals(Optional.of(Duration.ofMinutes(15)), EVERY.period());
        assertEquals(
                Optional.of("load has succeeded within 2 h"),
                EVERY.unlessSucceeded("load", Duration.ofHours(2)).skipCondition());
        for (Trigger trigger : ALL) {
            assertEquals(trigger.equals(CRON) ? BERLIN : ZoneOffset.UTC, trigger.zone());
            assertEquals(trigger.equals(CRON), trigger.cronExpression().isPresent());
            assertEquals(trigger.equals(EVERY), trigger.period().isPresent());
            assertEquals(Optional.empty(), trigger.skipCondition());
        }
    }

    @Test
    void theNextTimesAreStrictlyLater() {
        assertEquals(List.of(NOON.plusSeconds(900), NOON.plusSeconds(1_800)), EVERY.timesAfter(NOON, 2));
        assertEquals(List.of(NOON), EVERY.timesAfter(NOON.minusMillis(1), 1));
        assertEquals(List.of(NOON), ONCE.timesAfter(NOON.minusMillis(1), 10));
        assertEquals(List.of(), ONCE.timesAfter(NOON, 10));
        assertEquals(List.of(), ONCE.timesAfter(Instant.EPOCH, 0));
        assertEquals(List.of(), WEBHOOK.timesAfter(NOON, 10));
    }

    @Test
    void timesThatWouldBeRoundedOrAreOutOfRangeAreRefused() {
        for (Duration wrong : List.of(Duration.ZERO, Duration.ofMillis(1_500), Duration.ofDays(3_661)))
            assertRefused("whole seconds, from 1 s to 10 years", () -> Trigger.every("t", wrong));
        for (Instant wrong : List.of(NOON.plusMillis(1), Instant.EPOCH, Instant.parse("+10000-01-01T00:00:00Z")))
            assertRefused("a whole second after the start of 1970", () -> Trigger.once("t", wrong));
    }

    @Test
    void subjectsThatCouldNeverFireAreRefused() {
        String[] tooMany = IntStream.range(0, 101).mapToObj(i -> "a" + i).toArray(String[]::new);
        assertRefused("1 to 100 assets, and not 0", () -> Trigger.changed("t"));
        assertRefused("1 to 100 assets, and not 101", () -> Trigger.changed("t", tooMany));
        assertRefused("not as one of [RUNNING]", () -> Trigger.after("t", "load", RUNNING));
        assertRefused("give the pattern to 'matching'", () -> Trigger.files("t", "/inbox/*.csv"));
        assertRefused("at most 2000 characters", () -> Trigger.files("t", "/" + "a".repeat(2_000)));
        assertRefused("is no region", () -> BUCKET.region("EU Central"));
        for (String pattern : List.of("", "a".repeat(201), "*a".repeat(9)))
            assertRefused("1 to 200 characters, with at most 8 stars", () -> FOLDER.matching(pattern));
        Stream.of("ftp://s3.example.org", "https://me@s3.example.org", "https://s3.example.org?a=1", "https:///path")
                .forEach(wrong -> assertRefused("An endpoint is", () -> BUCKET.endpoint(URI.create(wrong))));
    }
}
