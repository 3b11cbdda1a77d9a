package io.mobula.xgboost;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import ml.dmlc.xgboost4j.java.XGBoostError;

/**
 * The properties that a checkpoint must share with the training that continues it. XGBoost itself would add trees for
 * another objective without a word.
 *
 * @param names the names of the features; empty if they have none
 * @param dropout whether rounds drop earlier trees; it may differ from that of the checkpoint
 * @param encoder the hash of the encoder of the training rows, if they had one
 */
record ModelKind(
        String booster,
        String objective,
        int classes,
        int features,
        List<String> names,
        boolean dropout,
        Optional<String> encoder) {
    /** The attribute of a model that holds the hash of its encoder. */
    static final String ENCODER = "mobula_encoder";

    static ModelKind of(NativeBooster model) throws XGBoostError {
        Configuration configuration = model.configuration();
        int features = (int) configuration.number("num_feature");
        return new ModelKind(
                configuration.text("booster"),
                configuration.text("objective"),
                (int) configuration.number("num_class"),
                features,
                model.featureNames(features),
                configuration.number("rate_drop") != 0 || configuration.number("one_drop") != 0,
                model.attribute(ENCODER));
    }

    /** Rows without an encoder match all models. */
    boolean hasOtherEncoder(Optional<String> hash) {
        return encoder.isPresent() && hash.isPresent() && !encoder.equals(hash);
    }

    /** Whether the first rounds are still the model that they once were. Dropout and the linear booster change them. */
    boolean canBeCut() {
        return !booster.equals("gblinear") && !dropout;
    }

    /** Describes each difference, such as {@code 3 features instead of 4}. */
    List<String> differencesFrom(ModelKind wanted) {
        List<String> found = new ArrayList<>();
        if (!booster.equals(wanted.booster)) found.add("the booster " + booster + " instead of " + wanted.booster);
        if (!objective.equals(wanted.objective))
            found.add("the objective " + objective + " instead of " + wanted.objective);
        if (classes != wanted.classes) found.add("num_class " + classes + " instead of " + wanted.classes);
        if (features != wanted.features) found.add(features + " features instead of " + wanted.features);
        otherName(names, wanted.names).ifPresent(found::add);
        if (hasOtherEncoder(wanted.encoder)) found.add("another encoder");
        return found;
    }

    /** Describes the first feature with another name. Features without names match all. */
    static Optional<String> otherName(List<String> found, List<String> wanted) {
        return IntStream.range(0, Math.min(found.size(), wanted.size()))
                .filter(i -> !found.get(i).equals(wanted.get(i)))
                .mapToObj(i -> "the feature " + found.get(i) + " instead of " + wanted.get(i) + " in column " + i)
                .findFirst();
    }
}
