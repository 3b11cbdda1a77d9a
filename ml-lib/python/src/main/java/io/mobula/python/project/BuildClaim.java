package io.mobula.python.project;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells other machines that this process fills a folder of a shared home, where a lock may hold only on its own machine.
 * A new file is atomic there too. The holder renews its time, so the claim of a dead machine ends.
 */
record BuildClaim(Path file, Thread renewer) implements AutoCloseable {
    private static final Duration RENEW = Duration.ofSeconds(5);

    /** NFS may show an old time for a minute, and clocks differ. */
    private static final Duration MAX_AGE = Duration.ofMinutes(3);

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** Call it with this machine's lock. Empty if another process builds the folder. */
    static Optional<BuildClaim> tryTake(Path folder) throws IOException {
        Path file = Path.of(folder + ".building");
        try {
            if (Files.exists(file) && isAbandoned(file)) Files.delete(file);
            Files.writeString(file, machine() + ProcessHandle.current().pid(), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException | NoSuchFileException ofAnother) {
            return Optional.empty();
        }
        return Optional.of(new BuildClaim(file, Thread.startVirtualThread(() -> renew(file))));
    }

    private static boolean isAbandoned(Path file) throws IOException {
        Matcher local = Pattern.compile(Pattern.quote(machine()) + "(\\d+)").matcher(Files.readString(file));
        return (local.matches()
                        && ProcessHandle.of(Long.parseLong(local.group(1))).isEmpty())
                || Files.getLastModifiedTime(file).toMillis() < System.currentTimeMillis() - MAX_AGE.toMillis();
    }

    private static String machine() throws IOException {
        return Files.exists(BOOT_ID) ? Files.readString(BOOT_ID) : "";
    }

    private static void renew(Path file) {
        try {
            do Thread.sleep(RENEW);
            while (file.toFile().setLastModified(System.currentTimeMillis()));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        renewer.interrupt();
        Files.deleteIfExists(file);
    }
}
