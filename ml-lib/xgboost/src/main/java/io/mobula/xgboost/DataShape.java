package io.mobula.xgboost;

import io.mobula.train.collective.Collective;
import io.mobula.train.collective.Op;
import io.mobula.xgboost.BoostingException.Code;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The size of the data of one rank.
 *
 * @param names the hash code of the names of the features; 0 if they have none
 */
record DataShape(long trainingRows, long validationRows, long features, long validationFeatures, long names) {
    private static final int NUMBERS = 5;

    /** Returns the shapes of all ranks, in their order. */
    List<DataShape> gather(Collective ranks) {
        var all = new double[NUMBERS * ranks.size()];
        long[] own = {trainingRows, validationRows, features, validationFeatures, names};
        for (int i = 0; i < NUMBERS; i++) all[NUMBERS * ranks.rank() + i] = (double) own[i];
        ranks.allReduce(all, Op.SUM);
        long[] numbers = Arrays.stream(all).mapToLong(number -> (long) number).toArray();
        return IntStream.range(0, ranks.size())
                .map(rank -> NUMBERS * rank)
                .mapToObj(at ->
                        new DataShape(numbers[at], numbers[at + 1], numbers[at + 2], numbers[at + 3], numbers[at + 4]))
                .toList();
    }

    /** Refuses data that XGBoost would train on without an error, with a useless result. Single ranks may have no rows. */
    static void check(List<DataShape> ranks) {
        if (ranks.stream().allMatch(rank -> rank.trainingRows == 0))
            throw badData("There are no training rows. Check how the data is read and divided.");
        if (ranks.stream().allMatch(rank -> rank.validationRows == 0))
            throw badData("There are no validation rows. Set some aside, or pass the training rows again.");
        long features = ranks.getFirst().features;
        for (int rank = 0; rank < ranks.size(); rank++) {
            DataShape shape = ranks.get(rank);
            if (shape.features != features)
                throw otherColumns("Rank " + rank + " has " + shape.features + " features, but rank 0 has " + features);
            if (shape.validationFeatures != features)
                throw otherColumns("The validation rows" + (ranks.size() == 1 ? "" : " of rank " + rank) + " have "
                        + shape.validationFeatures + " features, but the training rows have " + features);
        }
        if (ranks.stream()
                        .mapToLong(DataShape::names)
                        .filter(names -> names != 0)
                        .distinct()
                        .count()
                > 1) throw otherColumns("The names of the features, or their order, differ between the ranks");
    }

    static BoostingException otherColumns(String difference) {
        return badData(difference + ". All rows need the same columns; for sparse rows, give DMatrix their number.");
    }

    static BoostingException otherEncoder(String difference) {
        return badData(difference + ". Fit one encoder, and encode all rows with it.");
    }

    private static BoostingException badData(String message) {
        return new BoostingException(Code.XGBOOST_BAD_DATA, message);
    }
}
