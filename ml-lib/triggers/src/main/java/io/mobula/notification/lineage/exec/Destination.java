package io.mobula.notification.lineage.exec;

import io.mobula.notification.log.Target;
import io.mobula.notification.send.Receipt;
import io.mobula.notification.send.Sender;
import io.mobula.run.RunClient;
import io.mobula.run.record.Field;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The stored form of a target.
 *
 * @param address a URL, or the absolute path of a file
 * @param keySecret the name of the secret with the API key
 * @param certificates the path of the trusted certificates; empty for those of Java
 */
public record Destination(
        @Field(1) String address,
        @Field(2) boolean isFile,
        @Field(3) String namespace,
        @Field(4) Optional<String> keySecret,
        @Field(5) Optional<String> certificates) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Sends events in their order, and gives the receipt of each. The first that fails ends the list. */
    List<Receipt> send(List<byte[]> events, RunClient client) {
        if (!isFile) {
            var server =
                    new Target(new Target.Webhook(new Target.Url(address), Optional.empty()), TIMEOUT, certificates);
            return Sender.post(server, keySecret, events, client);
        }
        try {
            append(events);
            return Collections.nCopies(events.size(), new Receipt(Receipt.Kind.DELIVERED, ""));
        } catch (IOException failure) {
            return List.of(new Receipt(Receipt.Kind.FAILED, "The file cannot be written: " + failure));
        }
    }

    private void append(List<byte[]> events) throws IOException {
        Path path = Path.of(address);
        var lines = new ByteArrayOutputStream();
        if (endsWithinLine(path)) lines.write('\n');
        for (byte[] event : events) {
            lines.writeBytes(event);
            lines.write('\n');
        }
        if (path.getParent() != null && Files.notExists(path.getParent())) Files.createDirectories(path.getParent());
        try (var file = new FileOutputStream(address, true)) {
            lines.writeTo(file);
            if (Files.isRegularFile(path)) file.getFD().sync();
        }
    }

    /** A crash or a full disk may have cut the last line. The next event must not become a part of it. */
    private static boolean endsWithinLine(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) == 0) return false;
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek(file.length() - 1);
            return file.read() != '\n';
        }
    }
}
