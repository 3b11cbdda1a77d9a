package io.mobula.folders;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.system.ProcessTrees;
import io.mobula.api.spi.system.SubmittedFolder;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * The parent process of a submitted script whose project lacks paths. It keeps their {@link Placeholders}, and stops the
 * script when one is used (FILE-13). The command {@code submit} names this class in the job's command.
 */
public final class GuardedScript {
    private static final long LOOK_EVERY_MILLIS = 100;

    /** A file beside the project. This process locks it while it runs. */
    private static final String LOCK = "guard";

    private GuardedScript() {}

    /** @param words the project on this node, and then the script's command */
    public static void main(String[] words) throws InterruptedException {
        try {
            System.exit(run(Path.of(words[0]).toRealPath(), List.of(words).subList(1, words.length)));
        } catch (IOException failure) {
            System.err.println("mobula: " + FileFailures.describe(failure));
            System.exit(1);
        }
    }

    private static int run(Path root, List<String> command) throws IOException, InterruptedException {
        SubmittedFolder.Withheld lack = SubmittedFolder.Withheld.read(root);
        try (var file = FileChannel.open(root.resolveSibling(LOCK), CREATE, WRITE);
                var _ = file.lock();
                var placeholders =
                        new Placeholders(root, FolderWatch.blind(), lack.remedy(), FolderWatch.isOnLinux())) {
            Runtime.getRuntime()
                    .addShutdownHook(Threads.platform("mobula-files").unstarted(() -> delete(root, lack.paths())));
            placeholders.match(lack.paths());
            Process script = new ProcessBuilder(command).inheritIO().start();
            for (boolean hasEnded = false; placeholders.uses().count() == 0; ) {
                if (hasEnded) return script.exitValue();
                hasEnded = script.waitFor(LOOK_EVERY_MILLIS, MILLISECONDS);
            }
            ProcessTrees.descendants(ProcessHandle.current()).toList().forEach(ProcessHandle::destroyForcibly);
            throw new IOException("The job" + placeholders.uses().describe(lack.remedy()));
        }
    }

    /** Call it before work uses a folder in place. Nobody watches the placeholders of a killed guard, so they would pass for data. */
    static void deleteLeftOver(Path root, Collection<String> withheld) throws IOException {
        if (withheld.isEmpty() || !Files.exists(root.resolveSibling(LOCK))) return;
        try (var file = FileChannel.open(root.resolveSibling(LOCK))) {
            if (file.tryLock(0, Long.MAX_VALUE, true) != null) delete(root, withheld);
        }
    }

    private static void delete(Path root, Collection<String> withheld) {
        withheld.stream()
                .map(root::resolve)
                .filter(ProgramFiles::isPlaceholder)
                .forEach(place -> place.toFile().delete());
    }
}
