package io.mobula.data.operator;

import io.mobula.data.plan.Blocks;
import io.mobula.data.plan.Chain;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Stage;
import java.util.ArrayList;
import java.util.List;

/** The first rows of a table. It computes only about as many shards as it needs. */
public record Limit(Plan input, long rows) implements Plan {
    public static Limit of(Plan input, long rows) {
        if (rows < 0) throw new IllegalArgumentException("The number of rows must not be negative: " + rows);
        return new Limit(input instanceof Sort sort ? new Sort(sort.input(), sort.terms(), rows) : input, rows);
    }

    @Override
    public Stage open(Job job) {
        Stage all = job.open(input);
        return new Stage(all.schema(), () -> {
            var chains = new ArrayList<Chain>();
            long missing = rows;
            for (Blocks run :
                    Blocks.storeFirst(job, all.then(job, first(rows)), rows).runs(job)) {
                Chain chain = Chain.of(run, all.schema());
                long found = run.rows().orElseThrow();
                chains.add(found <= missing ? chain : chain.then(first(missing), chains.size(), all.schema()));
                missing -= found;
            }
            return chains;
        });
    }

    /** DuckDB refuses a larger limit. */
    private static Query first(long rows) {
        return new Query("*", "LIMIT " + Math.min(rows, 1L << 61));
    }

    @Override
    public String describe() {
        return "limit " + rows;
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }
}
