package io.mobula.xgboost;

import io.mobula.train.MemoryBudget;
import io.mobula.xgboost.BoostingException.Code;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Estimates the native memory of one rank or trial. Only the part that is certain can refuse a training. The histograms
 * depend on how large the trees grow, so they can only cause a warning.
 */
record MemoryNeed(MatrixSize training, MatrixSize validation, Configuration configuration) {
    static final String REMEDY =
            "Give it more memory, spread more ranks over more nodes, or use fewer rows, features or classes";

    private static final String CACHED_NODES = "max_cached_hist_node";
    /** The number of a training value's bin, once by row and once by column. */
    private static final int BINNED_VALUE_BYTES = 2;

    private static final int PREDICTION_BYTES = 4;
    private static final int GRADIENT_BYTES = 8;
    private static final int BIN_BYTES = 16;
    /** The quantile sketch of a feature without values. XGBoost 3.4 takes about 430 bytes. */
    private static final int SKETCH_BYTES = 300;

    /** Refuses tables before XGBoost copies them. The size of other rows is known only when they are loaded. */
    static void checkCopy(List<Rows> rows, MemoryBudget budget) {
        double mostBytes =
                tableBytes(rows, table -> new MatrixSize(table.rows(), (long) table.rows() * table.features()));
        if (budget.shortfall(mostBytes).isEmpty()) return; // counting the missing values takes time
        refuse(budget.shortfall(tableBytes(rows, Table::size)), "its copy of the rows needs");
    }

    /** Rank 0 holds the rows of all ranks twice for a moment: as it has received them, and as a matrix. */
    static void checkGathering(MatrixSize all, MemoryBudget budget) {
        refuse(budget.shortfall(2 * all.bytes()), "joining the rows of all ranks needs");
    }

    private static double tableBytes(List<Rows> rows, Function<Table, MatrixSize> size) {
        return rows.stream()
                .map(each -> each instanceof NamedRows named ? named.table() : each)
                .mapToDouble(
                        each -> each instanceof Table table ? size.apply(table).bytes() : 0)
                .sum();
    }

    void check(MemoryBudget budget) {
        String what = "%d rows with %d features%s need at least"
                .formatted(
                        training.rows() + validation.rows(),
                        (long) features(),
                        outputs() > 1 ? " and " + (long) outputs() + " classes or targets" : "");
        refuse(budget.shortfall(certainBytes()), what);
    }

    private static void refuse(Optional<String> shortfall, String what) {
        if (shortfall.isPresent())
            throw new BoostingException(
                    Code.XGBOOST_TOO_LARGE,
                    "XGBoost does not fit into memory: " + what + " " + shortfall.get() + ". " + REMEDY + ".");
    }

    Optional<String> warning(MemoryBudget budget) {
        Optional<String> certain = budget.shortfall(certainBytes());
        if (certain.isPresent())
            return Optional.of(
                    "XGBoost needs at least " + certain.get() + ". Reserve more, so that other work leaves it room.");
        return budget.shortfall(certainBytes() + mostHistogramBytes())
                .map(shortfall -> "If the trees grow as large as they may, XGBoost needs up to " + shortfall
                        + ". The operating system may then kill the process. Lower max_depth, max_bin or "
                        + CACHED_NODES + ".");
    }

    private double certainBytes() {
        double rows = training.bytes() + validation.bytes() + (double) BINNED_VALUE_BYTES * training.values();
        double eachOutput = (double) (PREDICTION_BYTES + GRADIENT_BYTES) * training.rows()
                + (double) PREDICTION_BYTES * validation.rows();
        return rows + outputs() * eachOutput + (hasHistograms() ? SKETCH_BYTES * features() : 0);
    }

    /** XGBoost keeps a histogram with all bins of all features for each node that it may split. */
    private double mostHistogramBytes() {
        if (!hasHistograms()) return 0;
        double bins = Math.min(features() * configuration.number("max_bin"), (double) training.values());
        double nodes = Math.min(configuration.number(CACHED_NODES), 2.0 * training.rows());
        double depth = configuration.number("max_depth");
        double leaves = configuration.number("max_leaves");
        if (depth > 0) nodes = Math.min(nodes, Math.pow(2, depth));
        if (leaves > 0) nodes = Math.min(nodes, 2 * leaves);
        return BIN_BYTES * bins * nodes;
    }

    private boolean hasHistograms() {
        return configuration.has(CACHED_NODES);
    }

    private double features() {
        return configuration.number("num_feature");
    }

    private double outputs() {
        return Math.max(1, Math.max(configuration.number("num_class"), configuration.number("num_target")));
    }
}
