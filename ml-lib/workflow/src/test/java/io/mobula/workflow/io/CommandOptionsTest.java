package io.mobula.workflow.io;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.resource.Bytes;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.Command;
import io.mobula.workflow.container.ImageOptions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandOptionsTest {
    private static final Command COMMAND = CommandOptions.keepingAfterFailure(Command.ofImage("alpine:3")
            .environment("MODE", "fast")
            .workdir("/work")
            .pull(Command.Pull.NEVER)
            .sharedMemory(Bytes.of(64))
            .pod("large"));

    @Test
    void optionsKeepTheirReleasedNamesInTheEnvironment() {
        assertEquals(
                Map.of(
                        "MODE", "fast",
                        "=image", "alpine:3",
                        "=entrypoint", "true",
                        "=workdir", "/work",
                        "=pull", "NEVER",
                        "=shared-memory", "64",
                        "=pod", "large",
                        "=keep-after-failure", "true"),
                COMMAND.environment());
        var image = new ImageOptions(
                "alpine:3",
                true,
                Optional.of("/work"),
                Command.Pull.NEVER,
                Optional.of(Bytes.of(64)),
                Optional.of("large"));
        assertEquals(new CommandOptions(Map.of("MODE", "fast"), Optional.of(image), true), CommandOptions.of(COMMAND));
    }

    @Test
    void anImageKeepsItsReleasedHash() {
        var code = new HashInput();
        CommandOptions.of(COMMAND).image().orElseThrow().addCodeTo(code);
        var released = new HashInput()
                .text("alpine:3")
                .text("=entrypoint")
                .text("/work")
                .text("=podlarge");
        assertEquals(released.sha256(), code.sha256());
    }
}
