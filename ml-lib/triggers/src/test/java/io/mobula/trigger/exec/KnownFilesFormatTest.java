package io.mobula.trigger.exec;

import static io.mobula.run.earlier.EarlierBytes.assertReads;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes that the releases up to {@code f9ca2fbd} have stored for the files that a trigger has handled. */
class KnownFilesFormatTest {
    @Test
    void fingerprintsKeepTheirBytes() {
        assertReads("01 03 8ad8aae7b3fb8ae4e701 00 05", new KnownFiles.Handled(List.of(0xe7c82bdb3ceaac0aL, 0L, 5L)));
        assertReads("01 00", new KnownFiles.Handled(List.of()));
        assertReads("01 ac02", new KnownFiles.Edition(300));
    }
}
