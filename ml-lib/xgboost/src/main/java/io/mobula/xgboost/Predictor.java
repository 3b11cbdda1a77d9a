package io.mobula.xgboost;

import io.mobula.api.spi.AtomicFile;
import io.mobula.train.feature.FeatureEncoder;
import io.mobula.train.feature.RowModel;
import io.mobula.xgboost.BoostingException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A model with its encoder: it scores rows by the names of their columns. A row is a map or a record.
 *
 * {@snippet :
 * Predictor.of(model, encoder).save(folder);
 * float late = Predictor.load(folder).predict(Map.of("origin", "SFO", "distance", 733))[0];
 * }
 *
 * <p>Thread safety: immutable. Many threads may predict at once, and each call uses only its own thread. A lambda may
 * capture it.
 *
 * <p>Failure: {@code EncoderException} for a row that the encoder refuses, else {@link BoostingException}.
 *
 * <p>Cost: each copy loads the model into native memory once, and frees it after it has become unreachable.
 */
public final class Predictor implements RowModel {
    /** The name of the model's file in the folder. XGBoost opens it in every language. */
    public static final String FILE = "model.ubj";

    private static final String TEXT_FILE = "model.json";

    private final Model model;
    private final FeatureEncoder encoder;
    /** Null in a copy that has not predicted yet. */
    private transient volatile @Nullable LoadedModel loaded;

    private Predictor(Model model, FeatureEncoder encoder, LoadedModel loaded) {
        this.model = model;
        this.encoder = encoder;
        this.loaded = loaded;
    }

    /** Joins a model with the encoder of its training rows. Another encoder is refused. */
    public static Predictor of(Model model, FeatureEncoder encoder) {
        var loaded = new LoadedModel(model);
        loaded.check(encoder);
        return new Predictor(model, encoder, loaded);
    }

    /**
     * For a model that was trained on plain numbers. Its columns are the names of its features, or {@code f0},
     * {@code f1} and so on if they have none. Null is a missing value.
     */
    public static Predictor of(Model model) {
        var loaded = new LoadedModel(model);
        return new Predictor(model, loaded.plainEncoder(), loaded);
    }

    /** Reads {@code model.ubj} or {@code model.json} in this folder, and {@code encoder.json} if it is there. */
    public static Predictor load(Path folder) throws IOException {
        List<Path> files = Stream.of(FILE, TEXT_FILE)
                .map(folder::resolve)
                .filter(Files::exists)
                .toList();
        if (files.size() != 1)
            throw new BoostingException(
                    Code.XGBOOST_FAILED,
                    "The folder " + folder + " has " + (files.isEmpty() ? "no model" : "two models")
                            + ". It needs either " + FILE + " or " + TEXT_FILE + ".");
        Model model = Model.of(Files.readAllBytes(files.getFirst()));
        return Files.exists(folder.resolve(FeatureEncoder.FILE)) ? of(model, FeatureEncoder.load(folder)) : of(model);
    }

    /** Writes {@code model.ubj} and {@code encoder.json} into this folder, which is created if needed, and returns it. */
    public Path save(Path folder) throws IOException {
        byte[] bytes = loaded().toBytes();
        encoder.save(folder);
        AtomicFile.shared(folder.resolve(FILE)).write(out -> out.write(bytes));
        return folder;
    }

    public Model model() {
        return model;
    }

    public FeatureEncoder encoder() {
        return encoder;
    }

    @Override
    public List<String> columns() {
        return encoder.columns();
    }

    @Override
    public int outputs() {
        return loaded().predict(new float[encoder.features().size()], 1)[0].length;
    }

    /** Returns one number, or one for each class with {@code multi:softprob}. */
    public float[] predict(Map<String, ?> row) {
        return predictAll(List.of(row))[0];
    }

    /** Like {@link #predict(Map)}. */
    public float[] predict(Record row) {
        return predictAll(List.of(row))[0];
    }

    /** Returns the prediction for each map or record. That is much faster than one call for each. */
    @Override
    public float[][] predictAll(List<?> rows) {
        return rows.isEmpty() ? new float[0][] : loaded().predict(encoder.encodeAll(rows), rows.size());
    }

    /** Threads that race here each load the model, and one copy stays. */
    private LoadedModel loaded() {
        LoadedModel known = loaded;
        if (known == null) loaded = known = new LoadedModel(model);
        return known;
    }

    @Override
    public String toString() {
        return "Predictor" + encoder.columns();
    }
}
