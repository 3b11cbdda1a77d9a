package io.mobula.run.refresh;

import static io.mobula.run.earlier.EarlierBytes.assertReads;

import io.mobula.run.refresh.RefreshProgress.Counts;
import io.mobula.run.refresh.RefreshProgress.Outcome;
import io.mobula.run.refresh.RefreshProgress.Running;
import io.mobula.run.refresh.RefreshProgress.State;
import io.mobula.run.refresh.RefreshRequest.Selection;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bytes that the releases up to {@code f9ca2fbd} have stored for refreshes. */
class RefreshFormatsTest {
    @Test
    void requestsKeepTheirBytes() {
        var chosen = new Selection(
                Optional.of(LocalDate.of(2026, 2, 3)), Optional.of(LocalDate.of(2027, 4, 5)), List.of("k"));
        assertReads(
                "01 02 0161 0162 01 0a323032362d30322d3033 01 0a323032372d30342d3035 01 016b 01 0131 06",
                new RefreshRequest(List.of("a", "b"), chosen, Optional.of("1"), 6));
        assertReads("01 01 0161 00 00 00 00 08", new RefreshRequest(List.of("a"), Selection.ALL, Optional.empty(), 8));
    }

    @Test
    void theProgressKeepsItsBytes() {
        assertReads("01 0173 05 14 00 00 00  00 00 00 00  00", RefreshProgress.begin("s", 5, 20, List.of()));
        List<Running> running = List.of(new Running("j", "r", true), new Running("k", "q", false));
        assertReads(
                "01 0173 05 14 03 016e 01 0170  01 02 03 04  02 016a 0172 01 016b 0171 00",
                new RefreshProgress("s", 5, 20, State.CANCELLED, "n", List.of("p"), new Counts(1, 2, 3, 4), running));
        assertReads("01 016a 03", new RefreshStore.JobEnd("j", Outcome.LEFT_OUT));
    }
}
