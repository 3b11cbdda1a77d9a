package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyOptions;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.KeyState;
import io.mobula.api.spi.KeyAdmin.Name;
import io.mobula.api.spi.KeyAdmin.SavedMap;
import io.mobula.session.KeysContract.Notes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Actors by key, as an operator sees them. */
interface KeyAdminContract extends ContractBase {
    @Test
    default void keysAreListedInspectedAndDeletedWithoutTheirClass() throws InterruptedException {
        var name = new Name("a/b", "眠い + 1/2");
        ActorsByKey<Notes> notes = mobula().withNamespace(name.namespace())
                .byKey(Notes.class, name.name())
                .define(KeyOptions.DEFAULT.sleepAfter(Duration.ofHours(1)), Notes::new);
        List<String> keys = List.of("a", "b/1", "b/2", "b\n3", "c");
        mobula().getAll(keys.stream()
                .map(key -> notes.of(key).call(n -> n.add("x")))
                .toList());
        KeyAdmin admin = KeyAdmin.of(mobula());
        assertTrue(admin.names().contains(name));
        assertEquals(
                KeyAdmin.CodeState.RUNNING, admin.summary(name).orElseThrow().state());
        assertEquals(
                List.of("b\n3", "b/1", "b/2"),
                admin.keys(name, "b", Optional.of("a")).toList());
        assertEquals(List.of("b/2"), admin.keys(name, "b", Optional.of("b/1")).toList());

        notes.of("a")
                .run(n -> {
                    ActorContext context = ActorContext.current();
                    for (int i = 0; i < 150; i++) {
                        context.savedMap("many " + (i % 2 == 0 ? "" : "more")).put("entry " + i, i);
                        context.setTimer("timer " + i, Duration.ofDays(200 - i));
                    }
                    n.pages.put("one", List.of());
                })
                .get();
        Gate gate = gate();
        ObjectRef<Void> running = notes.of("a").run(n -> {
            n.add("not saved yet");
            gate.mark("began");
            gate.until("inspected");
        });
        gate.until("began");
        KeyAdmin.Key found = admin.inspect(name, "a").orElseThrow();
        gate.mark("inspected");
        running.get();
        assertEquals(KeyState.AWAKE, found.state());
        assertEquals(List.of("x"), found.snapshot().data());
        assertEquals(
                List.of(new SavedMap("many ", 75), new SavedMap("many more", 75), new SavedMap("pages", 1)),
                found.maps());
        assertEquals(150, found.timerCount());
        assertEquals(
                IntStream.range(0, KeyAdmin.MAX_PARTS)
                        .mapToObj(i -> "timer " + (149 - i))
                        .toList(),
                found.timers().stream().map(KeyAdmin.Timer::name).toList());

        assertTrue(admin.delete(name, "a"));
        assertEquals(Optional.empty(), admin.inspect(name, "a"));
        assertFalse(admin.delete(name, "a"));
        assertEquals(4, notes.keys().count());

        admin.remove(name);
        assertEquals(Optional.empty(), admin.summary(name));
        assertEquals(
                ErrorCode.KEYS_NOT_DEFINED,
                assertThrows(MobulaException.class, () -> admin.inspect(name, "c"))
                        .code());
    }
}
