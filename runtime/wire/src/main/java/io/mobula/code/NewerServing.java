package io.mobula.code;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Gives a job this host's classes of {@code io.mobula.serve} if they are newer than the job's own (ADR 40). All programs
 * share the actors of serving, so these actors must not stay at the release of the program that started them.
 */
final class NewerServing {
    /** Leaves every class path as it is. */
    static final NewerServing NONE = new NewerServing(new LocalJars(List.of()), () -> false);

    private static final String FOLDER = "io/mobula/serve/";

    /** Holds a number that grows with the calls between the actors of serving. The first releases lack it. */
    private static final String REVISION = FOLDER + "revision.txt";

    /** The beginnings of the names of the jars that serving needs. */
    private static final List<String> LIBRARIES = List.of("netty-", "jackson-", "slf4j-api-");

    /** Releases without this class speak protocol version 1. Their drivers cannot return to this cluster, even if the log still lists them. */
    private static final String SINCE_PROTOCOL_2 = FOLDER + "Autoscaling.class";

    private final LocalJars own;
    private final BooleanSupplier driverIsDead;

    /** @param driverIsDead whether only the job's detached actors are left. A running driver needs its own classes everywhere */
    NewerServing(LocalJars own, BooleanSupplier driverIsDead) {
        this.own = own;
        this.driverIsDead = driverIsDead;
    }

    /**
     * Puts the newer classes before the job's own. Their libraries come last, so the job keeps its own versions of
     * those that it has.
     */
    void addTo(List<CodeEntry> entries) throws IOException {
        Optional<Path> jar = own.sameLibrary("mobula-ml.jar");
        if (jar.isEmpty()) return;
        Optional<CodeEntry> serving = withServing(entries);
        if (serving.isEmpty()) return;
        if (!driverIsDead.getAsBoolean() && serving.get().url(SINCE_PROTOCOL_2).isPresent()) return;
        if (revision(jar.get()) > revision(serving.get()))
            entries.add(entries.indexOf(serving.get()), new CodeEntry.Subfolder(CodeEntry.open(jar.get()), FOLDER));
        for (Path library : own.withNames(LIBRARIES)) entries.add(CodeEntry.open(library));
    }

    private static Optional<CodeEntry> withServing(List<CodeEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.url(FOLDER + "Serve.class").isPresent())
                .findFirst();
    }

    private static int revision(Path jar) throws IOException {
        try (CodeEntry entry = CodeEntry.open(jar)) {
            return revision(entry);
        }
    }

    private static int revision(CodeEntry entry) throws IOException {
        return entry.read(REVISION)
                .map(text -> Integer.parseInt(new String(text, US_ASCII).strip()))
                .orElse(0);
    }
}
