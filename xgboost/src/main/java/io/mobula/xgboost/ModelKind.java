package io.mobula.xgboost;

import java.util.ArrayList;
import java.util.List;
import ml.dmlc.xgboost4j.java.XGBoostError;

/**
 * The properties that a checkpoint must share with the training that continues it. XGBoost itself would add trees for
 * another objective without a word.
 *
 * @param names the names of the features; empty if they have none
 */
record ModelKind(String booster, String objective, int classes, int features, List<String> names) {
    static ModelKind of(NativeBooster model) throws XGBoostError {
        Configuration configuration = model.configuration();
        int features = (int) configuration.number("num_feature");
        return new ModelKind(
                configuration.text("booster"),
                configuration.text("objective"),
                (int) configuration.number("num_class"),
                features,
                model.featureNames(features));
    }

    /** Only models of trees can be cut after their best round. */
    boolean hasTrees() {
        return !booster.equals("gblinear");
    }

    /** Describes each difference, such as {@code 3 features instead of 4}. */
    List<String> differencesFrom(ModelKind wanted) {
        List<String> found = new ArrayList<>();
        if (!booster.equals(wanted.booster)) found.add("the booster " + booster + " instead of " + wanted.booster);
        if (!objective.equals(wanted.objective))
            found.add("the objective " + objective + " instead of " + wanted.objective);
        if (classes != wanted.classes) found.add("num_class " + classes + " instead of " + wanted.classes);
        if (features != wanted.features) found.add(features + " features instead of " + wanted.features);
        for (int i = 0; i < Math.min(names.size(), wanted.names.size()); i++) {
            if (names.get(i).equals(wanted.names.get(i))) continue;
            found.add("the feature " + names.get(i) + " instead of " + wanted.names.get(i) + " in column " + i);
            break;
        }
        return found;
    }
}
