package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.compatibility.EarlierProgram.Line;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;

/** A deployment whose program ends before an upgrade. Nodes load this class, so it uses no class of the runtime. */
final class KeptDeployment {
    private KeptDeployment() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            deploy(mobula);
        }
    }

    /** Also starts the controller, with the code of this session. */
    static void deploy(Mobula mobula) {
        try (Serve serve = Serve.on(mobula).keep()) {
            serve.deployment("kept", Line.class).replicas(2).deploy(() -> new Line(3));
        }
    }

    static void assertAnswersAndTakesAnUpdate(Serve serve) {
        Handle<Line> kept = serve.handle("kept", Line.class);
        assertEquals(6.0, kept.call(line -> line.at(2)).get());
        serve.deployment("kept", Line.class).deploy(() -> new Line(4));
        assertEquals(8.0, kept.call(line -> line.at(2)).get());
    }
}
