package io.mobula.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.spi.system.SearchPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackgroundUpTest {
    private static final String SYSTEM = "/usr/bin:/bin";

    @ParameterizedTest
    @ValueSource(strings = {"setsid", "perl"})
    void eitherToolAloneLetsAProgramLeadItsOwnGroupAndKeepsItsArguments(String name, @TempDir Path tools)
            throws Exception {
        Optional<Path> tool = SearchPath.find(name, SYSTEM);
        Optional<Path> perl = SearchPath.find("perl", SYSTEM);
        assumeTrue(tool.isPresent() && perl.isPresent());
        Files.createSymbolicLink(tools.resolve(name), tool.orElseThrow());
        var command = new ArrayList<>(BackgroundUp.newSession(tools.toString()));
        command.addAll(List.of(perl.orElseThrow().toString(), "-e", "print getpgrp(), qq( @ARGV)", "--", "-a", "b $c"));

        Process program = new ProcessBuilder(command).start();

        assertEquals(
                program.pid() + " -a b $c", new String(program.getInputStream().readAllBytes(), UTF_8));
        assertEquals(0, program.waitFor());
    }
}
