package io.mobula.xgboost;

import io.mobula.run.log.Digests;
import io.mobula.train.feature.EncodedBlock;
import io.mobula.train.feature.FeatureEncoder;
import io.mobula.train.feature.FeatureEncoder.Feature;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;

/** Encoded rows, whose matrix has the names of the features and marks the categorical ones. */
record NamedRows(Table table, FeatureEncoder encoder) implements Rows {
    static final String CATEGORICAL = "c";

    static NamedRows of(EncodedBlock block, FeatureEncoder encoder) {
        return new NamedRows(Table.of(block.features(), encoder.features().size(), block.labels()), encoder);
    }

    /** The hash of the encoder that made these rows, if one did. */
    static Optional<String> encoderHash(Rows rows) {
        return rows instanceof NamedRows named ? Optional.of(hash(named.encoder)) : Optional.empty();
    }

    /** The SHA-256 of the encoder's file. */
    static String hash(FeatureEncoder encoder) {
        return Digests.hex(Digests.sha256(encoder.toJson().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public DMatrix toMatrix() throws XGBoostError {
        List<Feature> features = encoder.features();
        DMatrix matrix = table.toMatrix();
        try {
            matrix.setFeatureNames(features.stream().map(Feature::name).toArray(String[]::new));
            matrix.setFeatureTypes(features.stream()
                    .map(feature -> feature.categories() > 0 ? CATEGORICAL : "float")
                    .toArray(String[]::new));
            return matrix;
        } catch (XGBoostError e) {
            matrix.dispose();
            throw e;
        }
    }
}
