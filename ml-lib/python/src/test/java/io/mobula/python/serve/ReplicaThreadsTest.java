package io.mobula.python.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ReplicaThreadsTest extends ServingFixture {
    @Test
    void requestsMeetInAnObjectOnlyIfItsDeploymentSetsMaxOngoing(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("room.py"), """
                import asyncio, threading, time
                class Room:
                    def __init__(self):
                        self.both, self.name = threading.Barrier(2), None
                    def meet(self, seconds):
                        try:
                            self.both.wait(seconds)
                            return "met"
                        except threading.BrokenBarrierError:
                            return "alone"
                    async def later(self, name):
                        self.name = name
                        await asyncio.sleep(0.1)
                        return self.name
                    def words(self, name):
                        self.name = name
                        for _ in range(30):
                            time.sleep(0.02)
                            yield self.name
                    def check_health(self):
                        self.name = "check"
                """);
        var room = Python.project(folder, "python3").service("room:Room");
        var _ = room.post("/plain", "meet")
                .post("/async", "later")
                .postStream("/words", "words")
                .deploy(serve.deployment("plain", PythonModel.class));
        var _ = room.post("/threads", "meet")
                .deploy(serve.deployment("threads", PythonModel.class).maxOngoing(16));

        assertEquals(List.of("200 \"alone\"", "200 \"alone\""), together("/plain", "0.5", "0.5"));
        assertEquals(List.of("200 1", "200 2"), together("/async", "1", "2"));
        assertEquals(
                List.of(
                        "200 " + "1\n".repeat(30).strip(),
                        "200 " + "2\n".repeat(30).strip()),
                together("/words", "1", "2"));
        assertEquals(List.of("200 \"met\"", "200 \"met\""), together("/threads", "100", "100"));
    }

    private List<String> together(String path, String one, String other) {
        var first = post(path, one);
        var second = post(path, other);
        return List.of(first.join().strip(), second.join().strip());
    }
}
