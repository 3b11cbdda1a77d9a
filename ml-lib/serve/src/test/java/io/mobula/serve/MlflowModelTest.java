package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.mlflow.TestMlflow;
import io.mobula.workflow.Mlflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class MlflowModelTest {
    public static final class Weights {
        private final Path files = ReplicaContext.current().file("model");

        public String read() throws IOException {
            return Files.readString(files.resolve("data/weights"));
        }
    }

    @Test
    void anAliasIsResolvedOnceForEachDeploy(@TempDir Path folder) throws IOException {
        String name = TestMlflow.unique("net");
        Path file = folder.resolve("weights");
        try (var server = new TestMlflow();
                Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
                Serve serve = Serve.on(mobula)) {
            Deployment<Weights> plain = serve.deployment("net", Weights.class).mlflow(Mlflow.at(server.uri()));
            Deployment<Weights> champion = plain.model("models:/" + name + "@champion");
            server.addChampion(name, Map.of("data/weights", Files.writeString(file, "first")));
            Handle<Weights> handle = champion.deploy(Weights::new);
            server.addChampion(name, Map.of("data/weights", Files.writeString(file, "second")));
            assertEquals("first", handle.call(Weights::read).get());
            assertEquals(
                    "second", champion.deploy(Weights::new).call(Weights::read).get());

            var unknown = assertThrows(
                    ServeException.class,
                    () -> plain.model("models:/" + name + "/9").deploy(Weights::new));
            assertEquals(ServeException.Code.MODEL_NOT_SERVABLE, unknown.code());
            assertThrows(
                    IllegalArgumentException.class,
                    () -> plain.model("net@champion").deploy(Weights::new));
        }
    }
}
