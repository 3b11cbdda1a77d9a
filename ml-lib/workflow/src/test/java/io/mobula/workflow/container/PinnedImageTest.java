package io.mobula.workflow.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose tag stands for another image than the pinned one. */
class PinnedImageTest {
    private static final String TAG = "registry.test/app:1";
    private static final String FIRST = StandInEngine.digest('1');

    @AfterEach
    void forgetTheEngine() {
        System.clearProperty(Engines.PROPERTY);
    }

    @Test
    void pullsByTheDigestOrFails(@TempDir Path folder) throws Exception {
        StandInEngine standIn = StandInEngine.install(folder, "podman").choose();
        String inRegistry = "registry.test/app@sha256:" + StandInEngine.digest('a');
        standIn.tag(TAG, '2');
        standIn.publish(inRegistry, '1');
        Engine engine = Engines.ofNode();

        var built = new PinnedImage(TAG, FIRST, Optional.empty());
        String message =
                assertThrows(IOException.class, () -> built.obtain(engine)).getMessage();
        assertTrue(message.contains("is pinned to sha256:" + FIRST), message);
        assertEquals(
                FIRST,
                new PinnedImage(TAG, FIRST, Optional.of(inRegistry))
                        .obtain(engine)
                        .sha256());
    }
}
