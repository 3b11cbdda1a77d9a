package io.mobula.serve;

import io.mobula.serve.Adder.Point;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** For tests that hold calls in replicas which may run in other processes. */
abstract class ContractFixture extends ServeFixture {
    FileGate gate;

    @BeforeEach
    void closeGate(@TempDir Path folder) {
        gate = new FileGate(folder.toString());
    }

    @AfterEach
    void openGate() throws IOException {
        gate.open();
    }

    /** Calls of the route {@code /held} wait at the {@link #gate}. */
    @Override
    Deployment<Adder> adder() {
        return super.adder().post("/held", Point.class, gate::add);
    }
}
