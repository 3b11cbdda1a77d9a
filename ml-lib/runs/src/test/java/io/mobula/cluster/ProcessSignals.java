package io.mobula.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

/** Sends the signals for which Java has no method. */
public final class ProcessSignals {
    private ProcessSignals() {}

    /**
     * Fails the test if the process does not get the signal. It uses the shell's {@code kill}, because not every machine
     * has the program.
     *
     * @param signal a name such as {@code STOP}
     */
    public static void send(String signal, Process process) throws IOException, InterruptedException {
        String command = "kill -" + signal + " " + process.pid();
        Process kill = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .start();
        String printed = new String(kill.getInputStream().readAllBytes(), UTF_8);
        if (kill.waitFor() != 0) throw new AssertionError(command + " failed: " + printed);
    }
}
