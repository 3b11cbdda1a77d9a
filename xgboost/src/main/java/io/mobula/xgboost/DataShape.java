package io.mobula.xgboost;

import io.mobula.train.collective.Collective;
import io.mobula.train.collective.Op;
import io.mobula.xgboost.BoostingException.Code;
import java.util.List;
import java.util.stream.IntStream;

/** The size of the data of one rank. */
record DataShape(long trainingRows, long validationRows, long features, long validationFeatures) {
    private static final int NUMBERS = 4;

    /** Returns the shapes of all ranks, in their order. */
    List<DataShape> gather(Collective ranks) {
        var all = new double[NUMBERS * ranks.size()];
        double[] own = {(double) trainingRows, (double) validationRows, (double) features, (double) validationFeatures};
        System.arraycopy(own, 0, all, NUMBERS * ranks.rank(), NUMBERS);
        ranks.allReduce(all, Op.SUM);
        return IntStream.range(0, ranks.size())
                .map(rank -> NUMBERS * rank)
                .mapToObj(
                        at -> new DataShape((long) all[at], (long) all[at + 1], (long) all[at + 2], (long) all[at + 3]))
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
            String remedy = ". All rows need the same columns; for sparse rows, give DMatrix their number.";
            if (shape.features != features)
                throw badData(
                        "Rank " + rank + " has " + shape.features + " features, but rank 0 has " + features + remedy);
            if (shape.validationFeatures != features)
                throw badData("The validation rows" + (ranks.size() == 1 ? "" : " of rank " + rank) + " have "
                        + shape.validationFeatures + " features, but the training rows have " + features + remedy);
        }
    }

    private static BoostingException badData(String message) {
        return new BoostingException(Code.XGBOOST_BAD_DATA, message);
    }
}
