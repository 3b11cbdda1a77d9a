package io.mobula.backup;

import io.mobula.api.Mobula;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.code.LocalJars;
import io.mobula.code.Sha256;
import io.mobula.control.log.RestoredLogs;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Job;
import io.mobula.core.control.NamedValues;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import io.mobula.journal.JournalExport;
import io.mobula.release.ThisRelease;
import io.mobula.runstorage.ClusterRunStorage;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** One moment of a running cluster, as a power failure would leave it. The cluster keeps it until {@link #close}. */
public final class LiveBackup implements AutoCloseable {
    private static final int CHUNK_BYTES = 1 << 18;

    /** The treatment of a durable value that no node has any more. */
    public enum IfLost {
        FAIL,
        LEAVE_OUT
    }

    private final Instant time = Instant.now();
    private final DurableValues durable;
    private final JournalExport export;
    private final byte[] control;
    private final ControlState state;
    private int lostValues;

    /** @param session of an admin of the whole cluster */
    public LiveBackup(Mobula session) throws IOException {
        var storage = (ClusterRunStorage) RunStorage.of(session);
        durable = storage.services().store().durable();
        export = storage.services().journal().export();
        try {
            control = export.controlState();
            state = RestoredLogs.withoutProcesses(control);
        } catch (IOException | RuntimeException failure) {
            export.close();
            throw failure;
        }
    }

    public UUID cluster() {
        return state.cluster().orElseThrow();
    }

    public Instant time() {
        return time;
    }

    /** The number of values that {@link #writeTo} has left out. */
    public int lostValues() {
        return lostValues;
    }

    /** Writes the archive, and closes the stream. */
    public void writeTo(OutputStream target, IfLost ifLost) throws IOException {
        String tokenCheck = export.tokenCheck();
        try (var archive = new BackupArchive.Writer(target)) {
            archive.add(BackupArchive.CONTROL, out -> out.write(control));
            for (String name : export.journalFiles())
                archive.add(BackupArchive.JOURNAL + name, out -> export.copy(name, out));
            int values = addValues(archive, ifLost);
            archive.finish(contents -> new BackupManifest(
                    cluster(),
                    time,
                    ThisRelease.name(),
                    ThisRelease.protocol(),
                    tokenCheck,
                    contents,
                    values,
                    lostValues));
        }
    }

    private int addValues(BackupArchive.Writer archive, IfLost ifLost) throws IOException {
        var values = new LinkedHashSet<>(new NamedValues(state).all());
        Set<String> replaceable = replaceableJars();
        for (SavedValue.File file : export.keptFiles()) {
            if (Sha256.isName(file.sha256())) values.add(new DurableValue(file.sha256(), file.sizeBytes()));
            replaceable.remove(file.sha256());
        }
        int added = 0;
        for (DurableValue value : values) {
            try {
                MemorySegment bytes = durable.load(value);
                archive.add(BackupArchive.VALUES + value.sha256(), out -> copy(bytes, out));
                added++;
            } catch (ObjectLostException lost) {
                export.requireOpen(); // otherwise the value may have been deleted since
                if (replaceable.contains(value.sha256())) continue;
                if (ifLost == IfLost.FAIL)
                    throw new IOException(
                            lost.detail() + ". `mobula backup create --without-lost-values` saves the rest", lost);
                lostValues++;
            }
        }
        return added;
    }

    /** The libraries of detached actors that may be gone after an upgrade, because nodes supply their successors (ADR 60). */
    private Set<String> replaceableJars() {
        LocalJars own = LocalJars.ofThisJvm();
        return state.lingering().values().stream()
                .flatMap(job -> job.code().stream())
                .filter(jar -> own.canReplace(jar.name()))
                .map(Job.CodePart::sha256)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Allocates each chunk anew: only garbage collections free the temporary files behind earlier values. */
    private static void copy(MemorySegment bytes, OutputStream out) throws IOException {
        for (long at = 0; at < bytes.byteSize(); at += CHUNK_BYTES)
            out.write(bytes.asSlice(at, Math.min(CHUNK_BYTES, bytes.byteSize() - at))
                    .toArray(ValueLayout.JAVA_BYTE));
    }

    @Override
    public void close() {
        export.close();
    }
}
