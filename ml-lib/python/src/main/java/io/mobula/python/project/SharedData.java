package io.mobula.python.project;

import io.mobula.api.spi.ThisProgram;
import io.mobula.python.project.DataItem.Size;
import io.mobula.python.project.DataItem.Stamp;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One copy of a project's data, to which the trials of this JVM have links. A copy for each trial would cost too much.
 *
 * <p>A trial may write through its link, so each trial must ask for {@link #changes} before its results count. After a
 * change, no further trial gets this copy, and later trials get the changed items as files of their own. After a second
 * change they get all items so, which bounds the repetitions.
 *
 * <p>Thread safety: any thread. One lock guards the static fields and {@link #users}.
 */
public final class SharedData {
    /** Each trial gets its own copies of the newest items up to this size, because it is most likely to write those. */
    private static final Size OWN = new Size(32 << 20, 256);

    private static final Size ANY_SIZE = new Size(Long.MAX_VALUE, Long.MAX_VALUE);
    private static final ReentrantLock LOCK = new ReentrantLock();

    /** The copies that further trials may get. */
    private static final List<SharedData> CURRENT = new ArrayList<>();

    /** For each project, the changed paths of each copy that has changed. */
    private static final Map<Path, List<Set<String>>> WRITTEN = new HashMap<>();

    static {
        ThisProgram.resetAtEachEnd(SharedData::forgetAll);
    }

    private final Path source;
    private final List<DataItem> items;
    private final ProcessGroup scratch;
    private final Path top;
    private final Set<String> copied = new HashSet<>();
    private final Map<String, Stamp> atStart;
    private int users;

    private SharedData(Path source, List<DataItem> items, ProcessGroup scratch) throws IOException {
        this.source = source;
        this.items = items;
        this.scratch = scratch;
        top = Files.createDirectory(scratch.folder().resolve("data"));
        ProjectData.copyIfDiskHasRoom(items, top).forEach(item -> copied.add(item.name()));
        atStart = survey();
    }

    /** Completes the private copy of a trial. Empty if it needs no links; otherwise {@link #release} the result. */
    public static Optional<SharedData> lend(ProjectData data, Path copy) throws IOException, InterruptedException {
        List<DataItem> items = data.usableItems(copy);
        if (items.isEmpty()) return Optional.empty();
        Path source = data.source().orElseThrow();
        List<DataItem> linked = copyOwn(items, written(source), copy);
        if (linked.isEmpty()) return Optional.empty();
        SharedData shared = acquire(source, items);
        try {
            for (DataItem item : linked) {
                Path place = copy.resolve(item.name());
                if (shared.copied.contains(item.name()))
                    Files.createSymbolicLink(place, shared.top.resolve(item.name()));
                else ProjectData.leaveOut(item.original(), place);
            }
            return Optional.of(shared);
        } catch (IOException | RuntimeException failure) {
            shared.release();
            throw failure;
        }
    }

    /** Returns the items that it has not copied. */
    private static List<DataItem> copyOwn(List<DataItem> items, List<Set<String>> written, Path copy)
            throws IOException {
        var others = new ArrayList<DataItem>();
        Size left = OWN;
        for (DataItem item : items.stream()
                .sorted(Comparator.comparingLong(DataItem::modifiedMicros).reversed())
                .toList()) {
            // A path may also extend the item's name, as that of a database's log does.
            boolean isWritten = written.size() > 1
                    || written.stream().flatMap(Set::stream).anyMatch(path -> path.startsWith(item.name()));
            if (isWritten) item.copyInto(copy);
            else if (left.holds(item.size())) {
                left = left.minus(item.size());
                item.copyInto(copy);
            } else others.add(item);
        }
        return others;
    }

    private static List<Set<String>> written(Path source) throws InterruptedException {
        LOCK.lockInterruptibly();
        try {
            return List.copyOf(WRITTEN.getOrDefault(source, List.of()));
        } finally {
            LOCK.unlock();
        }
    }

    private static SharedData acquire(Path source, List<DataItem> items) throws IOException, InterruptedException {
        LOCK.lockInterruptibly();
        try {
            Optional<SharedData> found =
                    CURRENT.stream().filter(one -> one.items.equals(items)).findAny();
            SharedData shared = found.isPresent() ? found.get() : create(source, items);
            shared.users++;
            return shared;
        } finally {
            LOCK.unlock();
        }
    }

    /** Deletes the unused copies first, so that a long session does not fill the disk. */
    private static SharedData create(Path source, List<DataItem> items) throws IOException, InterruptedException {
        for (SharedData other : List.copyOf(CURRENT)) if (other.users == 0) other.retire();
        ProcessGroup scratch = ProcessGroup.openLasting();
        try {
            CURRENT.add(new SharedData(source, items, scratch));
            return CURRENT.getLast();
        } catch (IOException | RuntimeException failure) {
            scratch.close();
            throw failure;
        }
    }

    /** The paths that were written, added or deleted since this copy was made. */
    public SortedSet<String> changes() throws IOException {
        Map<String, Stamp> now = survey();
        var changed = new TreeSet<String>();
        if (now.equals(atStart)) return changed;
        changed.addAll(atStart.keySet());
        changed.addAll(now.keySet());
        changed.removeIf(path -> now.containsKey(path) && now.get(path).equals(atStart.get(path)));
        LOCK.lock();
        try {
            if (retire())
                WRITTEN.computeIfAbsent(source, _ -> new ArrayList<>()).add(Set.copyOf(changed));
        } finally {
            LOCK.unlock();
        }
        return changed;
    }

    /** Call it once, when the trial has ended. */
    public void release() {
        LOCK.lock();
        try {
            if (--users == 0 && !CURRENT.contains(this)) delete();
        } finally {
            LOCK.unlock();
        }
    }

    /** Returns false if it was retired before. */
    private boolean retire() {
        if (!CURRENT.remove(this)) return false;
        if (users == 0) delete();
        return true;
    }

    private void delete() {
        try {
            scratch.close();
        } catch (IOException failure) {
            System.err.println("mobula: Could not delete the trials' copy of the data in " + top + ": " + failure);
        }
    }

    private Map<String, Stamp> survey() throws IOException {
        return DataItem.survey("", top, ANY_SIZE).orElseThrow().entries();
    }

    private static void forgetAll() {
        LOCK.lock();
        try {
            List.copyOf(CURRENT).forEach(SharedData::retire);
            WRITTEN.clear();
        } finally {
            LOCK.unlock();
        }
    }
}
