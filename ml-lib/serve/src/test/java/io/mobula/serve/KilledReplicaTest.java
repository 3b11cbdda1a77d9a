package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KilledReplicaTest extends ContractFixture {
    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded());
    }

    /** An answer could reach the listener before the news of the death, and no other replica would get the request. */
    @Test
    void aKilledReplicaGivesNoAnswerToAnInterruptedRequest(@TempDir Path folder) throws Exception {
        adder().deploy(() -> new Adder(1));
        File answered = folder.resolve("answered").toFile();
        File failed = folder.resolve("failed").toFile();
        var request = Samples.posted("{\"x\":1,\"y\":2}");
        var call = firstReplica().call(replica -> {
            try {
                var _ = replica.serve("POST /held", request);
                return answered.createNewFile();
            } catch (Exception interrupted) {
                var _ = failed.createNewFile();
                throw interrupted;
            }
        });
        until(() -> gate.entered() == 1);
        killFirstReplica();
        until(() -> answered.exists() || failed.exists());
        assertTrue(failed.exists());
        assertThrows(MobulaException.class, call::get);
    }
}
