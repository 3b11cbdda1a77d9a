package io.mobula.warmjvm;

import io.mobula.launch.LaunchPath;
import io.mobula.reuse.UsedMemory;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides how long a JVM waits for its next call. Each wait has a new instance. */
final class IdleLimits {
    private static final long MAX_MEMORY_MIB = 512;

    /** A build or an installation replaces all jars, so one stands for all. */
    private static final File JAR =
            LaunchPath.split(System.getProperty("java.class.path")).getFirst().toFile();

    private static final long JAR_TIME = JAR.lastModified();

    private final long endNanos;
    private final List<File> folders = Stream.of(System.getProperty("user.dir"), System.getenv("MOBULA_DIR"))
            .filter(Objects::nonNull)
            .map(File::new)
            .filter(File::exists)
            .toList();

    IdleLimits(Duration maxWait) {
        endNanos = System.nanoTime() + maxWait.toNanos();
    }

    Optional<String> reasonToEnd() throws IOException {
        if (System.nanoTime() - endNanos > 0) return Optional.of("no call has come");
        if (JAR.lastModified() != JAR_TIME) return Optional.of(JAR + " has changed");
        if ((UsedMemory.resident() >> 20) > MAX_MEMORY_MIB)
            return Optional.of("it holds more than " + MAX_MEMORY_MIB + " MiB");
        return folders.stream().filter(folder -> !folder.exists()).findFirst().map(folder -> folder + " is gone");
    }
}
