package io.mobula.train.feature;

import io.mobula.train.feature.EncoderException.Code;
import io.mobula.train.feature.FeatureEncoder.Feature;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes a category as its index, or as one-hot features. */
final class CategoryEncoder implements ColumnEncoder {
    private static final int NONE = -1;

    /** @param fill replaces a missing value; present if the rule is {@code FILL} */
    record Rules(boolean isOneHot, boolean allowsUnknown, MissingRule missing, Optional<Object> fill) {}

    private final String column;
    private final List<Object> categories;
    private final Rules rules;
    private final Map<Object, Integer> indexes = new HashMap<>();
    private final int missingIndex;

    /** @param categories results of {@link Values#category} */
    CategoryEncoder(String column, List<Object> categories, Rules rules) {
        this.column = column;
        this.categories = List.copyOf(categories);
        this.rules = rules;
        for (Object category : categories) indexes.put(category, indexes.size());
        if (indexes.size() != categories.size()
                || categories.stream().map(Object::getClass).distinct().count() != 1
                || !rules.fill.map(indexes::containsKey).orElse(true))
            throw new IllegalArgumentException("the column " + Values.quote(column)
                    + " needs different categories of one type, which include the one that fills missing values");
        this.missingIndex = rules.fill.map(indexes::get).orElse(NONE);
    }

    @Override
    public String column() {
        return column;
    }

    List<Object> categories() {
        return categories;
    }

    Rules rules() {
        return rules;
    }

    @Override
    public List<Feature> features() {
        if (!rules.isOneHot) return List.of(new Feature(column, categories.size()));
        return categories.stream()
                .map(category -> new Feature(column + "=" + category, 0))
                .toList();
    }

    @Override
    public int encode(@Nullable Object value, float[] target, int index) {
        int found = indexOf(Values.category(column, value));
        if (!rules.isOneHot) {
            target[index] = found == NONE ? Float.NaN : found;
            return index + 1;
        }
        Arrays.fill(target, index, index + categories.size(), 0);
        if (found != NONE) target[index + found] = 1;
        return index + categories.size();
    }

    private int indexOf(@Nullable Object category) {
        if (category == null) {
            if (rules.missing == MissingRule.REFUSE)
                throw Values.missing(column, "keepMissing() or missingAsMostFrequent()");
            return missingIndex;
        }
        Integer found = indexes.get(category);
        if (found != null) return found;
        Values.checkSameType(column, category, categories.getFirst());
        if (rules.allowsUnknown) return missingIndex;
        throw new EncoderException(
                Code.ENCODER_UNKNOWN_CATEGORY,
                Values.describe(column, category) + ", which is none of its " + categories.size()
                        + " categories, such as " + Values.quote(categories.getFirst())
                        + ". Correct it, or fit the encoder with unknownAsMissing()");
    }
}
