package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetPins;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.ModelStore;
import io.mobula.run.asset.Pin;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.record.Header;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The models of a cluster or, in an embedded program, of the user's Mobula folder. A model is an {@link Asset} whose
 * versions are numbered folders with metrics. An alias, such as {@code champion}, names one of them.
 *
 * {@snippet :
 * Models models = Models.on(mobula);
 * ModelVersion added = models.add("delays", FolderSnapshot.save(store, folder), Map.of("auc", 0.71));
 * models.setAlias("delays", "champion", added.number());
 * models.get("delays@champion").copyTo(target);
 * }
 *
 * <p>A step of a workflow adds a version with {@link AssetOutput#model} or {@link Command#model}.
 *
 * <p>Failure: {@link WorkflowException} with {@code MODEL_UNKNOWN} for a model, a number or an alias that does not exist.
 *
 * <p>Delivery: a change is on disk when its method returns. Thread safety: any thread.
 */
public final class Models {
    private static final String LATEST = "latest";

    /** From this time on, an alias has named the version with this number. */
    public record AliasMove(int number, Instant time) {}

    private final RunClient client;
    private final ModelStore store;
    private final AssetPins pins;

    private Models(RunClient client) {
        this.client = client;
        this.store = new ModelStore(client.journal());
        this.pins = new AssetPins(store.journal());
    }

    public static Models on(Mobula mobula) {
        return new Models(RunClient.of(mobula, WorkflowLoader.INSTANCE));
    }

    /** Adds a version. Files that the model has had before keep their number, and get these metrics. */
    @CanIgnoreReturnValue
    public ModelVersion add(String model, FolderSnapshot files, Map<String, ? extends Number> metrics) {
        new Assets(client).record(Asset.named(model), output -> output.model(files, metrics));
        return versions(model).stream()
                .filter(version -> version.asset().version().equals(files.id()))
                .findFirst()
                .orElseThrow(() -> unknown(model, files.toString()));
    }

    /** The names of all models, sorted. */
    public List<String> names() {
        return store.names();
    }

    /** The versions that the asset keeps, and those with an alias or a deployment. The one added last comes first. */
    public List<ModelVersion> versions(String model) {
        return store.versions(AssetTexts.checkAsset(model)).stream()
                .map(ModelVersion::of)
                .toList();
    }

    /** @param reference {@code NAME@ALIAS}, {@code NAME@NUMBER}, or for the version added last {@code NAME@latest} or {@code NAME} */
    public Optional<ModelVersion> find(String reference) {
        return select(nameIn(reference), selectorIn(reference)).map(ModelVersion::of);
    }

    /** Like {@link #find}, but fails if there is no such version. */
    public ModelVersion get(String reference) {
        return find(reference).orElseThrow(() -> unknown(nameIn(reference), selectorIn(reference)));
    }

    /**
     * Creates an alias, or moves it from wherever it is.
     *
     * <p>Failure: {@code ASSET_CHECK_FAILED} if the version is blocked.
     *
     * @param alias a letter, and then up to 63 letters, digits, '.', '_' and '-'
     */
    public void setAlias(String model, String alias, int number) {
        pins.move(pin(model, alias, number));
    }

    /**
     * Like {@link #setAlias}, but only if the alias is still where the caller has seen it. Returns whether it was.
     *
     * @param seen the version that the alias had, as {@link #find} returns it; empty if it did not exist
     */
    public boolean compareAndSetAlias(String model, String alias, Optional<ModelVersion> seen, int number) {
        Pin next = pin(model, alias, number);
        while (true) {
            Header<Pin> found = pins.find(model, next.name());
            if (!found.value()
                    .map(pin -> pin.version().version())
                    .equals(seen.map(version -> version.asset().version()))) return false;
            if (pins.move(next, found)) return true;
        }
    }

    /** Deletes an alias with its history, and returns whether it existed. */
    @CanIgnoreReturnValue
    public boolean removeAlias(String model, String alias) {
        return pins.delete(AssetTexts.checkAsset(model), pinName(alias));
    }

    /** The moves of an alias, the newest first. At least 100 are kept, or those that fit into 1 MiB. */
    public List<AliasMove> history(String model, String alias) {
        List<Pin> moves = pins.history(AssetTexts.checkAsset(model), pinName(alias));
        List<ModelStore.Numbered> versions = store.versionsOf(model, moves);
        if (versions.size() != moves.size()) return List.of(); // the model is being forgotten
        return IntStream.range(0, moves.size())
                .mapToObj(i -> new AliasMove(
                        versions.get(i).number(),
                        Instant.ofEpochMilli(moves.get(i).movedMillis())))
                .toList();
    }

    private Pin pin(String model, String alias, int number) {
        String name = pinName(alias);
        String selector = Integer.toString(number);
        StoredVersion version = select(model, selector)
                .orElseThrow(() -> unknown(model, selector))
                .stored();
        if (version.blockingCheck().isPresent())
            throw new WorkflowException(
                    WorkflowException.Code.ASSET_CHECK_FAILED,
                    "Version %d of model '%s' cannot get the alias %s: it has failed %s. Choose a version that has passed"
                            .formatted(
                                    number,
                                    model,
                                    alias,
                                    version.blockingCheck().get().describe()));
        return new Pin(name, version, client.now(), "");
    }

    private Optional<ModelStore.Numbered> select(String model, String selector) {
        return store.versions(AssetTexts.checkAsset(model)).stream()
                .filter(version -> selector.equals(LATEST)
                        || selector.equals(Integer.toString(version.number()))
                        || version.pinned(ModelStore.ALIAS).contains(selector))
                .findFirst();
    }

    private static String nameIn(String reference) {
        return reference.contains("@") ? reference.substring(0, reference.lastIndexOf('@')) : reference;
    }

    private static String selectorIn(String reference) {
        return reference.contains("@") ? reference.substring(reference.lastIndexOf('@') + 1) : LATEST;
    }

    private static String pinName(String alias) {
        if (alias.matches("[A-Za-z][A-Za-z0-9._-]{0,63}") && !alias.equals(LATEST)) return ModelStore.ALIAS + alias;
        throw new IllegalArgumentException(
                "'" + PrintableText.of(alias)
                        + "' cannot be an alias: use a letter and then up to 63 letters, digits, '.', '_' and '-', but not 'latest'");
    }

    private WorkflowException unknown(String model, String selector) {
        String message = store.versions(model).isEmpty()
                ? "There is no model '" + model + "'. `mobula models` lists those that exist, also with --local"
                : "Model '%s' has no version or alias '%s'. `mobula models show %1$s` lists them"
                        .formatted(model, PrintableText.of(selector));
        return new WorkflowException(WorkflowException.Code.MODEL_UNKNOWN, message);
    }
}
