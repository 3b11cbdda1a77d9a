package io.mobula.notification.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.system.Account;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.Target;
import io.mobula.run.host.ByteTail;
import io.mobula.run.host.ProcessGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the program of a channel, in a new folder and with an environment of its own. Under a project's account it starts in the root folder. */
record CommandSender(Target target, Target.Command command, ChannelSecrets secrets, Optional<Account> account) {
    /** The only variables of this process that the program gets. The others may hold tokens and keys. */
    private static final Set<String> INHERITED = Stream.concat(
                    Stream.of("PATH", "HOME", "LANG", "LC_ALL", "TZ", "TMPDIR"), HttpRoute.VARIABLES.stream())
            .collect(Collectors.toUnmodifiableSet());

    private static final int MOST_OUTPUT_BYTES = 400;
    private static final Duration POLL = Duration.ofMillis(20);

    Receipt send(Message message) throws IOException, InterruptedException {
        try (var group = ProcessGroup.open()) {
            Path folder = group.folder();
            // A file, because a pipe would block if the program does not read it.
            Path input = Files.write(folder.resolve("message.json"), MessageJson.forPrograms(message));
            var builder = new ProcessBuilder(command.words())
                    .directory(folder.toFile())
                    .redirectInput(input.toFile())
                    .redirectErrorStream(true);
            setVariables(builder.environment(), message);
            Process process =
                    start(group, account.isEmpty() ? builder : account.get().applyTo(builder.directory(null)));
            try (InputStream output = process.getInputStream()) {
                return await(process, output);
            }
        }
    }

    private void setVariables(Map<String, String> variables, Message message) {
        variables.keySet().retainAll(INHERITED);
        variables.put("MOBULA_EVENT_ID", message.id());
        variables.put("MOBULA_EVENT_TYPE", message.type());
        variables.put("MOBULA_EVENT_NOTIFICATION", message.rule());
        variables.put("MOBULA_EVENT_SUBJECT", message.subject());
        variables.put("MOBULA_EVENT_TEXT", new MessageText(message).whole());
        variables.put("MOBULA_EVENT_COUNT", Integer.toString(message.notices().size()));
        if (message.kind() != Message.Kind.SUMMARY) {
            Notice notice = message.notices().getFirst();
            variables.put("MOBULA_EVENT_WORKFLOW", notice.run().workflow());
            variables.put("MOBULA_EVENT_RUN", notice.run().id());
            variables.put("MOBULA_EVENT_SIGNAL", notice.signal());
            variables.put("MOBULA_EVENT_DETAIL", PrintableText.of(notice.detail()));
        }
        command.secrets().forEach((variable, secret) -> variables.put(variable, secrets.read(secret)));
    }

    private static Process start(ProcessGroup group, ProcessBuilder builder) throws IOException {
        try {
            return group.start(builder);
        } catch (IOException failure) {
            throw new IOException(
                    "The program cannot be started. Give its absolute path on the control nodes, and each argument as"
                            + " a word of its own. " + failure.getMessage(),
                    failure);
        }
    }

    /** Masks the output before it is cut, so that no part of a secret is left. */
    private Receipt await(Process process, InputStream output) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + target.timeout().toNanos();
        var tail = new ByteTail(MOST_OUTPUT_BYTES);
        var shown = new ByteArrayOutputStream();
        var masked = new MaskedStream(shown, secrets::mask);
        for (boolean alive = true; alive; ) {
            if (System.nanoTime() - endNanos > 0)
                return Receipt.failed(
                        "The command has not ended within " + target.timeout().toSeconds() + " s, and was stopped");
            alive = process.isAlive();
            byte[] bytes = output.readNBytes(output.available());
            masked.write(bytes);
            if (!alive) masked.close();
            tail.write(shown.toByteArray(), 0, shown.size());
            shown.reset();
            if (alive && bytes.length == 0) process.waitFor(POLL);
        }
        if (process.exitValue() == 0) return Receipt.DELIVERED;
        return Receipt.failed("The command has ended with exit code " + process.exitValue() + ". "
                + new String(tail.toBytes(), UTF_8));
    }
}
