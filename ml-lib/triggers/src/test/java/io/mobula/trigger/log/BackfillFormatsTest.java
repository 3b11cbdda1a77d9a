package io.mobula.trigger.log;

import static io.mobula.run.earlier.EarlierBytes.assertReads;

import io.mobula.trigger.Backfill;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.core.Interval;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes that the releases up to {@code f9ca2fbd} have stored for backfills. */
class BackfillFormatsTest {
    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
    private static final String TOKYO_HEX = "0a417369612f546f6b796f";
    private static final Cron DAILY = Cron.parse("@daily", TOKYO);
    private static final String DAILY_HEX = "01 06406461696c79" + TOKYO_HEX;

    private static void assertPlan(String itemsHex, String endHex, BackfillItems items) {
        assertReads(
                "01 0177 0131" + itemsHex + "07 03 08" + endHex,
                new BackfillPlan("w", "1", items, 7, Backfill.Only.MISSING_OR_FAILED, 8));
    }

    @Test
    void plansKeepTheirBytes() {
        var times = new BackfillItems.Times("n", DAILY, 5, 6, TOKYO);
        assertPlan("01 016e" + DAILY_HEX + "05 06", "", times);
        assertPlan("01 016e 02 04 05 06", "", new BackfillItems.Times("n", new Interval(4), 5, 6, ZoneOffset.UTC));
        assertPlan("02 01 0161", "", new BackfillItems.Partitions(List.of("a")));
        assertPlan("03 016e" + DAILY_HEX + "05 06" + TOKYO_HEX, "", new BackfillItems.NewestFirst(times));
    }

    @Test
    void aZoneThatTheScheduleLacksEndsThePlan() {
        assertPlan("01 016e" + DAILY_HEX + "05 06", "015a", new BackfillItems.Times("n", DAILY, 5, 6, ZoneOffset.UTC));
        assertPlan(
                "01 016e 02 04 ffffffffffffffffff01 06",
                TOKYO_HEX,
                new BackfillItems.Times("n", new Interval(4), -1, 6, TOKYO));
    }

    @Test
    void theProgressKeepsItsBytes() {
        var facts = new StoredBackfill.Facts("w", "i", 2, 3);
        var progress = new BackfillProgress(
                BackfillStatus.State.CANCELLED, 4, new BackfillProgress.Counts(5, 6, 7), List.of("r"), "n");
        assertReads("01 0177 0169 02 03  03 04 05 06 07 01 0172 016e", new BackfillHeader(facts, progress));
        assertReads(
                "01 0177 0169 02 03  00 ffffffffffffffffff01 00 00 00 00 00",
                new BackfillHeader(facts, BackfillProgress.at(-1)));
        assertReads("726566726573682d31", new BackfillStore.DoneBy("refresh-1"));
    }
}
