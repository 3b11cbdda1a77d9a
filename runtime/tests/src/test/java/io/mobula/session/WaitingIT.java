package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.text.Console;
import io.mobula.report.ClusterStatus;
import io.mobula.services.ExplainService;
import io.mobula.services.StatusService;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program whose tasks wait for those of another one. */
@Tag("slow")
class WaitingIT {
    private static boolean waitFor(String file, int task) throws Exception {
        Files.writeString(Path.of(file + task), "started");
        while (Files.notExists(Path.of(file))) Thread.sleep(20);
        return true;
    }

    @Test
    void statusListAndExplainSayWhoHoldsWhatAProgramWaitsFor(@TempDir Path place) throws Exception {
        String open = place.resolve("open").toString();
        try (LoneNode node = LoneNode.start(place);
                Mobula busy = Mobula.connect(node.options());
                Mobula late = Mobula.connect(node.options())) {
            List<ObjectRef<Boolean>> running =
                    List.of(busy.submit(() -> waitFor(open, 1)), busy.submit(() -> waitFor(open, 2)));
            // Both CPUs must be in use before the other program asks for one.
            while (Files.notExists(Path.of(open + 1)) || Files.notExists(Path.of(open + 2))) Thread.sleep(20);
            ObjectRef<Integer> task = late.task().name("fit").submit(() -> 7);
            List<ClusterStatus.Wait> waits = List.of();
            for (long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
                    waits.isEmpty() && System.nanoTime() < end;
                    Thread.sleep(200))
                waits = new StatusService().status(node.target()).waits();
            assertEquals(1, waits.size(), "the busy program waits for nothing: " + waits);
            String text = waits.getFirst().text();
            assertTrue(text.startsWith("Task fit waits for 1 cpu: 2 running tasks of "), text);
            assertEquals(
                    text,
                    new ExplainService()
                            .explain(node.target(), waits.getFirst().job())
                            .getFirst()
                            .reasons()
                            .getFirst());
            var listed = new StringWriter();
            String[] list = {
                "list",
                "tasks",
                "--dir",
                place.toString(),
                "--address",
                node.target().address()
            };
            assertEquals(0, Main.run(Services.installed(), Console.plain(listed, listed), list), listed::toString);
            assertTrue(listed.toString().contains(text), listed::toString);

            Files.createFile(Path.of(open));
            assertEquals(7, task.get(Duration.ofSeconds(60)));
            busy.getAll(running);
        }
    }
}
