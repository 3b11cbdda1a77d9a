package io.mobula.runstorage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows which embedded sessions are open, in any process. Each holds a lock on a file with its name, which the
 * operating system releases when the process dies.
 */
record OpenPrograms(Path folder) {
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}");

    /**
     * The locked files of this JVM, by name. They must not be opened a second time, because closing any channel to a
     * file releases its lock. Guards all access to the files.
     */
    private static final Map<String, FileChannel> IN_THIS_JVM = new HashMap<>();

    static String newName() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    }

    void open(String name) throws IOException {
        synchronized (IN_THIS_JVM) {
            Path file = Files.createDirectories(folder).resolve(name);
            var channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() == null) throw new IOException(file + " is locked by another process");
            } catch (IOException e) {
                channel.close();
                throw e;
            }
            IN_THIS_JVM.put(name, channel);
        }
    }

    void close(String name) throws IOException {
        synchronized (IN_THIS_JVM) {
            try (var _ = IN_THIS_JVM.remove(name)) {
                Files.deleteIfExists(folder.resolve(name));
            }
        }
    }

    boolean isOpen(String name) throws IOException {
        if (!NAME.matcher(name).matches()) return false;
        synchronized (IN_THIS_JVM) {
            if (IN_THIS_JVM.containsKey(name)) return true;
            // The lock is shared, so two processes that look at the same time do not take each other for the session.
            try (var channel = FileChannel.open(folder.resolve(name), StandardOpenOption.READ)) {
                return channel.tryLock(0, Long.MAX_VALUE, true) == null;
            } catch (NoSuchFileException closed) {
                return false;
            }
        }
    }

    /** Deletes the files of dead processes. A file created after the given time stays: it may not be locked yet. */
    void deleteDead(Instant before) throws IOException {
        if (!Files.isDirectory(folder)) return;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                boolean old = file.toFile().lastModified() < before.toEpochMilli();
                if (old && NAME.matcher(name).matches() && !isOpen(name)) Files.deleteIfExists(file);
            }
        }
    }
}
