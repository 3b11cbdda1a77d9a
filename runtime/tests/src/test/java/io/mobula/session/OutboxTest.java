package io.mobula.session;

import static io.mobula.session.NestedKeysContract.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.KeyHandle;
import io.mobula.api.Mobula;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.session.NestedKeysContract.Numbers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls between keys that are still open when an embedded program ends. */
@Timeout(120)
class OutboxTest {
    @TempDir
    private Path folder;

    private Mobula program() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @BeforeEach
    void endAProgramWithOpenCalls() throws InterruptedException {
        Gate gate = Gate.in(folder);
        try (Mobula mobula = program()) {
            KeyHandle<Numbers> receiver = Numbers.define(mobula, "receivers").of("ada");
            Numbers.define(mobula, "senders")
                    .of("bob")
                    .run(_ -> {
                        var number = new int[1];
                        while (++number[0] <= 3)
                            receiver.send(n -> {
                                n.add(number[0]);
                                if (number[0] == 2) gate.pass("waiting");
                            });
                    })
                    .get();
            gate.until("waiting");
        }
        gate.open();
    }

    @Test
    void theNextProgramSendsThemWithoutBeingAsked() {
        try (Mobula mobula = program()) {
            Numbers.define(mobula, "senders");
            KeyHandle<Numbers> receiver = Numbers.define(mobula, "receivers").of("ada");

            ContractBase.until("the calls arrive", () -> read(receiver).size() >= 3);
            assertEquals(List.of(1, 2, 3), read(receiver));
        }
    }

    @Test
    void theyAreListedAsFailedWhileTheirReceiverHasNoCode() {
        try (Mobula mobula = program()) {
            Numbers.define(mobula, "senders");
            var senders = new KeyAdmin.Name(KeyAdmin.Name.DEFAULT_NAMESPACE, "senders");
            ContractBase.until(
                    "they are listed",
                    () -> KeyAdmin.of(mobula).activity(senders, Optional.empty()).failed().stream()
                            .anyMatch(send -> send.error().contains("no longer runs")));

            KeyHandle<Numbers> receiver = Numbers.define(mobula, "receivers").of("ada");
            ContractBase.until("the calls arrive", () -> read(receiver).size() >= 3);
            assertEquals(List.of(1, 2, 3), read(receiver));
        }
    }

    @Test
    void aNewCallOfTheSenderDoesNotOvertakeThem() {
        try (Mobula mobula = program()) {
            KeyHandle<Numbers> sender = Numbers.define(mobula, "senders").of("bob");
            KeyHandle<Numbers> receiver = Numbers.define(mobula, "receivers").of("ada");

            assertEquals(List.of(1, 2, 3), sender.call(_ -> read(receiver)).get());
        }
    }
}
