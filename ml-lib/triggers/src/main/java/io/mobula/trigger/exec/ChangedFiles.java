package io.mobula.trigger.exec;

import io.mobula.api.Secrets;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Transaction;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.StoredCause;
import io.mobula.trigger.files.FileFilter;
import io.mobula.trigger.files.FolderListing;
import io.mobula.trigger.files.ListedFile;
import io.mobula.trigger.files.Listing;
import io.mobula.trigger.files.OpenWriters;
import io.mobula.trigger.files.RenamedFiles;
import io.mobula.trigger.files.S3Listing;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Position;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds new and changed files. A file is complete when two listings in a row show it the same, or if it was renamed into place,
 * unless a process has it open for writing. */
public final class ChangedFiles implements CauseFinder {
    private static final int MOST_FILES_PER_RUN = 1_000;
    private static final int MOST_CHARS_PER_RUN = 500_000;

    private final RunClient client;
    private final Starter starter;
    private final Source.NewFiles source;
    private final RenamedFiles renamed;
    private @Nullable KnownFiles known;

    /** The fingerprints of the latest listing, and of the files that were renamed since. */
    private Set<Long> existing = new HashSet<>();
    /** The complete files that were not known at that listing, sorted by address. */
    private final Deque<ListedFile> ready = new ArrayDeque<>();

    private long listedMillis = Long.MIN_VALUE;
    private String problem = "";

    /** The pause that the server has asked for after the latest listing. */
    private long askedPauseMillis;

    ChangedFiles(RunClient client, Starter starter, Source.NewFiles source) {
        this.client = client;
        this.starter = starter;
        this.source = source;
        this.renamed = new RenamedFiles(source.location(), new FileFilter(source.glob()));
    }

    /** The files that the source has now. The message of an exception says why it cannot be listed. */
    public static Listing list(Source.NewFiles source, Secrets secrets) throws IOException {
        return list(source, secrets, OptionalLong.empty());
    }

    static Listing list(Source.NewFiles source, Secrets secrets, OptionalLong movedBeforeMillis) throws IOException {
        var filter = new FileFilter(source.glob());
        try {
            return source.isInS3()
                    ? new S3Listing(source.location(), source.s3()).list(filter, secrets)
                    : FolderListing.of(source.location(), filter, movedBeforeMillis);
        } catch (IOException | ValueException | IllegalArgumentException failure) {
            if (source.isInS3() && failure instanceof IOException explained) throw explained;
            throw new IOException("Could not list " + source.location() + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        if (known == null) known = new KnownFiles(client.journal().monotonic(), trigger.name());
        known.refresh();
        if (!trigger.state().position().isListed()) ready.clear();
        while (!ready.isEmpty() && known.contains(ready.getFirst().fingerprint())) ready.removeFirst();
        if (!ready.isEmpty()) {
            offerReady(trigger, known);
            return Optional.empty();
        }
        long now = client.now();
        long dueMillis = listedMillis + Math.max(source.interval().toMillis(), askedPauseMillis);
        if (now >= listedMillis && now < dueMillis) {
            Wake nextListing = Wake.NEVER.orAt(dueMillis);
            if (!trigger.state().position().isListed()) return Optional.of(nextListing);
            return takeRenamed() ? Optional.empty() : Optional.of(nextListing.orOn(renamed.arrival()));
        }
        askedPauseMillis = 0;
        try {
            Listing listing = listOnPlatformThread(source, OptionalLong.empty());
            Set<ListedFile> unfinished = look(trigger, known, listing.files());
            renamed.watch(listing);
            problem = listing.problem()
                    .or(() -> unfinished.stream()
                            .map(ListedFile::address)
                            .min(Comparator.naturalOrder())
                            .map(file -> "The file " + file + " starts no run while a process has it open for writing"))
                    .orElse("");
        } catch (IOException failure) {
            problem = String.valueOf(failure.getMessage());
            askedPauseMillis = RetryAfter.of(failure).toMillis();
        }
        listedMillis = client.now();
        return Optional.empty();
    }

    /** Returns whether any file has arrived. */
    private boolean takeRenamed() {
        renamed.take().stream()
                .sorted(Comparator.comparing(ListedFile::address))
                .forEach(ready::add);
        ready.forEach(file -> existing.add(file.fingerprint()));
        return !ready.isEmpty();
    }

    private Listing listOnPlatformThread(Source.NewFiles watched, OptionalLong movedBeforeMillis) throws IOException {
        return onPlatformThread(() -> list(watched, client.storage().secrets(), movedBeforeMillis));
    }

    /** A disk that hangs would block the carrier of a virtual thread, and with it other triggers. */
    private static <T> T onPlatformThread(Callable<T> reading) throws IOException {
        var listing = new FutureTask<>(reading);
        Thread.ofPlatform().daemon().name("mobula-listing").start(listing);
        try {
            return listing.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) throw cause;
            throw new IllegalStateException(failed.getCause());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupt);
        }
    }

    /** Returns the unchanged files that still have a writer. */
    private Set<ListedFile> look(StoredTrigger trigger, KnownFiles known, List<ListedFile> files) throws IOException {
        Set<Long> before = existing;
        existing = files.stream().map(ListedFile::fingerprint).collect(Collectors.toCollection(HashSet::new));
        if (!trigger.state().position().isListed()) {
            ignoreOld(trigger, known);
            return Set.of();
        }
        List<ListedFile> unchanged = files.stream()
                .filter(file -> before.contains(file.fingerprint()) && !known.contains(file.fingerprint()))
                .sorted(Comparator.comparing(ListedFile::address))
                .toList();
        Set<ListedFile> unfinished = unchanged.isEmpty() || source.isInS3()
                ? Set.of()
                : onPlatformThread(() -> OpenWriters.among(unchanged));
        unchanged.stream().filter(file -> !unfinished.contains(file)).forEach(ready::add);
        return unfinished;
    }

    /** Marks the files from before the trigger as handled. */
    private void ignoreOld(StoredTrigger trigger, KnownFiles known) throws IOException {
        Set<Long> old = new OldFiles(this::listOnPlatformThread, source).unrecorded(client.journal(), trigger);
        old.removeIf(known::contains);
        Transaction change = known.isEmpty() ? known.replace(trigger, old) : known.add(trigger, old, existing);
        new TriggerStore(client.journal())
                .commit(trigger.write(change, trigger.state().at(Position.LISTED)));
    }

    private void offerReady(StoredTrigger trigger, KnownFiles known) {
        var addresses = new ArrayList<String>();
        var fingerprints = new ArrayList<Long>();
        int chars = 0;
        for (ListedFile file : ready) {
            if (addresses.size() == MOST_FILES_PER_RUN || chars > MOST_CHARS_PER_RUN) break;
            if (known.contains(file.fingerprint())) continue;
            addresses.add(file.address());
            fingerprints.add(file.fingerprint());
            chars += file.address().length();
        }
        String first = addresses.getFirst();
        var cause = new PendingCause(
                trigger.uniqueKey(),
                first.substring(first.lastIndexOf('/') + 1)
                        + (addresses.size() > 1 ? " and " + (addresses.size() - 1) + " more" : ""),
                client.now(),
                Optional.empty(),
                new StoredCause(Cause.Kind.FILES.name(), trigger.name(), addresses, Map.of()));
        starter.offer(new Starter.Offer(trigger, cause, trigger.state(), known.add(trigger, fingerprints, existing)));
    }

    @Override
    public String problem(StoredTrigger trigger) {
        return problem;
    }
}
