package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** An actor by key whose timer writes a file every second. It is public because code of another build calls it. */
public final class KeptKey implements Restorable<String>, TimerListener {
    private String file = "";

    /** @param arguments the file to write */
    public static void main(String[] arguments) {
        String file = arguments[0];
        try (Mobula mobula = Mobula.connect()) {
            ActorsByKey<KeptKey> clocks = mobula.byKey(KeptKey.class, "clocks");
            clocks.define(_ -> new KeptKey());
            clocks.of("hall").run(clock -> clock.start(file)).get();
        }
    }

    /** Waits for the timer before it calls the key, because a call would wake the key. */
    static void assertTicksAndKeepsItsState(Mobula mobula, Path file) throws Exception {
        Files.deleteIfExists(file);
        Trace.until(() -> Files.exists(file));
        ActorsByKey<KeptKey> clocks = mobula.byKey(KeptKey.class, "clocks");
        assertEquals(file.toString(), clocks.of("hall").call(KeptKey::file).get());
    }

    public String file() {
        return file;
    }

    private void start(String path) {
        file = path;
        onTimer("tick");
    }

    @Override
    public void onTimer(String name) {
        try {
            Files.writeString(Path.of(file), name);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        ActorContext.current().setTimer(name, Duration.ofSeconds(1));
    }

    @Override
    public String snapshot() {
        return file;
    }

    @Override
    public void restore(String saved) {
        file = saved;
    }
}
