package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ExposureTest {
    private static final String ALL = "0.0.0.0";
    private static final String TOKEN = "0123456789abcdef";

    @TempDir
    private Path folder;

    private static Deployment<AtomicLong> counter(Serve serve, String name) {
        return serve.deployment(name, AtomicLong.class).post("/" + name, Long.class, AtomicLong::addAndGet);
    }

    private static void assertRefused(Executable change) {
        assertEquals(
                ServeException.Code.DEPLOYMENT_UNPROTECTED,
                assertThrows(ServeException.class, change).code());
    }

    @Test
    void aDeploymentWithoutATokenMeetsAListenerBeyondLoopbackOnlyByChoice() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                Serve serve = Serve.on(mobula).http(Serve.NODE_HOST, 0)) {
            counter(serve, "open").deploy(AtomicLong::new);
            assertRefused(() -> serve.http(ALL, 0));

            counter(serve, "open").token(TOKEN).deploy(AtomicLong::new);
            serve.http(ALL, 0);
            assertRefused(() -> counter(serve, "open").deploy(AtomicLong::new));
            assertRefused(() -> counter(serve, "other").deploy(AtomicLong::new));
            serve.deployment("for-handles", AtomicLong.class).deploy(AtomicLong::new);

            try (Serve chosen = Serve.on(mobula).withoutTokens()) {
                counter(chosen, "other").deploy(AtomicLong::new);
                counter(serve, "other").deploy(AtomicLong::new);
            }
        }
    }
}
