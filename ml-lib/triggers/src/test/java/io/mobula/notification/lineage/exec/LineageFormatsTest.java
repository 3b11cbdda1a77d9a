package io.mobula.notification.lineage.exec;

import static io.mobula.run.earlier.EarlierBytes.assertReads;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bytes that the releases up to {@code f9ca2fbd} have stored for OpenLineage. */
class LineageFormatsTest {
    @Test
    void theTargetKeepsItsBytes() {
        var file = new Destination("a", true, "n", Optional.of("k"), Optional.of("c"));
        var progress = new LineageStore.Progress(1, 2, 3, Optional.of("r"), Optional.of(""));
        assertReads("01 0161 01 016e 01016b 010163  01 02 03 010172 0100", new LineageStore.State(file, progress));
        var server = new Destination("a", false, "n", Optional.empty(), Optional.empty());
        var none = new LineageStore.Progress(0, 0, 0, Optional.empty(), Optional.empty());
        assertReads("01 0161 00 016e 00 00  00 00 00 00 00", new LineageStore.State(server, none));
    }

    @Test
    void theMarkOfARunKeepsItsBytes() {
        assertReads("01 01 feffffff0f 03 04 05", new RunMark(1, -2, 3, 4, 5));
        assertReads("01 00 00 00 00 00", new RunMark(0, 0, 0, 0, 0));
    }
}
