package io.mobula.serve.monitor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorDiedException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaEndsTest {
    @Test
    void theWarningHasTheRuntimesReasonWithoutItsAdvice(@TempDir Path directory) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(directory))) {
            ActorHandle<Semaphore> actor = mobula.actor().start(() -> new Semaphore(0));
            var call = actor.run(closed -> closed.acquire());
            actor.kill();
            String warning = ReplicaEnds.ofNeeded("m#2", assertThrows(ActorDiedException.class, call::get));
            assertTrue(warning.matches("Replica m#2 has ended: it was killed by .*A new replica replaces it"), warning);
            assertFalse(warning.contains("The call") || warning.contains("again"), warning);
        }
    }
}
