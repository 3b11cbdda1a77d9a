package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetPins;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.Pin;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.record.Header;
import io.mobula.workflow.folder.Edits;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One branch of an asset that is a folder. {@link Assets#folder} gives the branch {@code main}, whose commits are the
 * versions of the asset. Commits on other branches do not change the asset.
 *
 * <p>Delivery: a commit takes effect as a whole or not at all, and is on disk when its method returns.
 *
 * <p>Failure: {@code IllegalArgumentException} for a branch that does not exist; {@code IllegalStateException} if the
 * asset's version is not a folder in this store.
 *
 * <p>Thread safety: any thread, and any number of processes.
 */
public final class VersionedFolder {
    /** The key of the metadata that holds the message of a commit. */
    public static final String MESSAGE = "folder.message";

    static final String MAIN = "main";

    /** Keeps branches apart from other pins. */
    private static final String PIN = "branch/";

    private final RunClient client;
    private final AssetStore versions;
    private final AssetPins pins;
    private final Asset asset;
    private final ArtifactStore store;
    private final String branch;

    /** The newest commit of a branch, and the revision that the next commit expects. */
    private record Head(Optional<StoredVersion> version, Header<?> read) {}

    VersionedFolder(RunClient client, Asset asset, ArtifactStore store, String branch) {
        if (asset.partitionSet().isPresent())
            throw new IllegalArgumentException(
                    "Asset " + asset.name() + " has partitions, and a folder has none. Give each folder its own asset");
        this.client = client;
        this.versions = new AssetStore(client.journal());
        this.pins = new AssetPins(versions.journal());
        this.asset = asset;
        this.store = store;
        this.branch = AssetTexts.checkName("the name of a branch", branch);
    }

    /** The files as they are now; none before the first commit. Later commits do not change the result. */
    public FolderSnapshot snapshot() throws IOException {
        return snapshot(head());
    }

    /**
     * Applies a change, and returns the files after it. If another writer was faster, the change is applied on top of that
     * commit, so the later writer of a path wins. A change without effect adds no commit.
     *
     * @param message at most 500 characters
     */
    @CanIgnoreReturnValue
    public FolderSnapshot commit(String message, FolderChange.Editor editor) throws IOException {
        if (message.codePointCount(0, message.length()) > 500)
            throw new IllegalArgumentException("The message of a commit may have at most 500 characters");
        Edits edits = snapshot().edits(editor);
        store.noteWriter(client.storage());
        while (true) {
            Head head = head();
            FolderSnapshot before = snapshot(head);
            FolderSnapshot after = before.with(edits);
            if (after.equals(before) && head.version().isPresent()) return after;
            if (append(head, after, message)) return after;
        }
    }

    /** The kept commits, the newest first. {@link FolderSnapshot#open} gives the files of a version. */
    public List<AssetVersion> history() {
        if (isMain())
            return versions.versions(asset.name()).stream()
                    .map(AssetVersion::of)
                    .toList();
        List<Pin> moves = pins.history(asset.name(), PIN + branch);
        if (moves.isEmpty()) throw noSuchBranch();
        return moves.stream().map(move -> AssetVersion.of(move.version())).toList();
    }

    /**
     * The files from which {@linkplain Partitions#files steps for each file} have made a file of the newest commit.
     *
     * <p>It does not list the folders that a step only names with {@code reads}.
     *
     * <p>Failure: {@link NoSuchFileException} if there is none at this path.
     */
    public FileLineage lineage(String path) throws IOException {
        Head head = head();
        FolderFile file = snapshot(head).existing(path);
        return FileAncestors.of(head.version().orElseThrow(), versions, store).lineage(file);
    }

    /** The paths at which another branch differs from this one. */
    public List<FolderDifference> diff(VersionedFolder other) throws IOException {
        return snapshot().diff(other.snapshot());
    }

    /** Another branch of this asset. */
    public VersionedFolder branch(String name) {
        return new VersionedFolder(client, asset, store, name);
    }

    /**
     * Starts a branch at the newest commit of this one. No file is copied.
     *
     * <p>Failure: {@code IllegalArgumentException} if it exists; {@code ASSET_UNKNOWN} before the first commit.
     */
    @CanIgnoreReturnValue
    public VersionedFolder createBranch(String name) throws IOException {
        VersionedFolder created = branch(name);
        Head head = head();
        StoredVersion start = head.version().orElseThrow(() -> Assets.unknown(asset.name()));
        var pin = new Pin(PIN + name, start, client.now(), "Started at " + snapshot(head) + " of " + branch);
        if (created.isMain() || !pins.create(pin))
            throw new IllegalArgumentException(created + " exists already. Use another name");
        return created;
    }

    /** The names of all branches: {@code main}, and then the others in order. */
    public List<String> branches() {
        Stream<String> others =
                pins.list(asset.name(), PIN).stream().map(pin -> pin.name().substring(PIN.length()));
        return Stream.concat(Stream.of(MAIN), others).toList();
    }

    /** Deletes a branch with its history, but no file. Returns false if it did not exist. */
    @CanIgnoreReturnValue
    public boolean deleteBranch(String name) {
        if (branch(name).isMain())
            throw new IllegalArgumentException(
                    "The branch main is the asset itself. Delete it with Assets.forget, or with `mobula assets forget`");
        return pins.delete(asset.name(), PIN + name);
    }

    static Map<String, AssetVersion> heads(AssetPins pins, String asset) {
        var heads = new TreeMap<String, AssetVersion>();
        pins.list(asset, PIN)
                .forEach(pin -> heads.put(pin.name().substring(PIN.length()), AssetVersion.of(pin.version())));
        return heads;
    }

    private Head head() {
        if (isMain()) {
            Header<StoredVersion> read = versions.head(asset.name());
            return new Head(read.value(), read);
        }
        Header<Pin> found = pins.find(asset.name(), PIN + branch);
        return new Head(
                Optional.of(found.value().orElseThrow(this::noSuchBranch).version()), found);
    }

    private FolderSnapshot snapshot(Head head) throws IOException {
        if (head.version().isEmpty()) return FolderSnapshot.empty(store);
        StoredVersion version = head.version().get();
        String address = version.report().metadata().get(FolderSnapshot.STORE);
        if (address == null) throw new IllegalStateException(this + " is not a folder. Use another asset");
        if (!address.equals(store.toAddress()))
            throw new IllegalStateException(
                    this + " has its files in another store. Use the store at " + PrintableText.of(address));
        return FolderSnapshot.open(store, version.version());
    }

    /** Returns false if the branch has moved on. */
    private boolean append(Head head, FolderSnapshot files, String message) {
        VersionReport report = files.addTo(VersionReport.EMPTY).withMetadata(MESSAGE, message);
        Optional<Duration> maxAge = asset.statedAge().or(() -> head.version().flatMap(StoredVersion::maxAge));
        var made = StoredVersion.ofSource(asset.name(), Optional.empty(), report, client.now(), maxAge);
        return isMain()
                ? versions.commit(head.read().expect(new Transaction()), made)
                : pins.move(new Pin(PIN + branch, made, client.now(), ""), head.read());
    }

    private boolean isMain() {
        return branch.equals(MAIN);
    }

    private IllegalArgumentException noSuchBranch() {
        return new IllegalArgumentException(
                this + " does not exist. Start it with createBranch, or with `mobula assets branch`");
    }

    @Override
    public String toString() {
        return "Branch '" + branch + "' of asset '" + asset.name() + "'";
    }
}
