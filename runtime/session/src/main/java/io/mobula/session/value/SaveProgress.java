package io.mobula.session.value;

import io.mobula.system.LazyLogger;

/** Logs how far a large copy of a value's refs has come. It uses warnings, because programs show nothing less. */
final class SaveProgress {
    private static final long MOST_SILENT_BYTES = 64L << 20;
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final String name;
    private final long totalBytes;
    private long copiedBytes;
    private long printedNanos = System.nanoTime();

    private SaveProgress(String name, long totalBytes) {
        this.name = name;
        this.totalBytes = totalBytes;
    }

    static SaveProgress start(String name, long totalBytes) {
        var progress = new SaveProgress(name, totalBytes);
        progress.print("copying " + (totalBytes >> 20) + " MiB of objects to disk. Keep this program running");
        return progress;
    }

    void copied(long bytes) {
        copiedBytes += bytes;
        if (copiedBytes < totalBytes && System.nanoTime() - printedNanos >= PAUSE_NANOS)
            print((copiedBytes >> 20) + " of " + (totalBytes >> 20) + " MiB");
    }

    void finish() {
        print("done");
    }

    private void print(String state) {
        if (totalBytes <= MOST_SILENT_BYTES) return;
        printedNanos = System.nanoTime();
        LazyLogger.of(SaveProgress.class).warn("Saving {}: {}", name, state);
    }
}
