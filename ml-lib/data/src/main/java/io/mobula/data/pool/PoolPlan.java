package io.mobula.data.pool;

import io.mobula.data.Schema;
import io.mobula.data.plan.Block;
import io.mobula.data.plan.Blocks;
import io.mobula.data.plan.Chain;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Pool;
import io.mobula.data.plan.Shard;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Runs a step on a pool. An input with fewer shards than actors is cut, so that every actor has work. */
public record PoolPlan(Plan input, Step step, ActorSet actors) implements Plan {
    private static final int PIECES_PER_ACTOR = 4;

    @Override
    public Stage open(Job job) {
        Stage stage = job.open(input);
        return new Stage(stage.schema(), () -> spread(job, stage)).then(job, new OnPool(step, actors));
    }

    private List<Chain> spread(Job job, Stage stage) {
        int count = actors.count(job.mobula());
        if (stage.chains().size() >= count) return stage.chains();
        return divided(stage.chains(), PIECES_PER_ACTOR * count).orElseGet(() -> storedAndCut(job, stage, count));
    }

    /** Lets the source cut the shards, if it can cut all of them. Larger shards get more pieces. */
    private static Optional<List<Chain>> divided(List<Chain> chains, int pieces) {
        long rows = chains.stream().mapToLong(chain -> chain.rows().orElse(0)).sum();
        long pieceRows = Math.max(1, Math.ceilDiv(rows, pieces));
        List<Chain> all = new ArrayList<>();
        for (Chain chain : chains) {
            if (chain.rows().isEmpty()) return Optional.empty();
            int wanted = (int) Math.max(1, Math.ceilDiv(chain.rows().getAsLong(), pieceRows));
            List<Chain> parts = chain.divide(wanted);
            if (wanted > 1 && parts.size() == 1) return Optional.empty();
            all.addAll(parts);
        }
        return Optional.of(all);
    }

    private static List<Chain> storedAndCut(Job job, Stage stage, int count) {
        Blocks stored = Blocks.store(job, "divide", stage);
        long pieceRows = Math.ceilDiv(stored.rows().orElseThrow(), (long) PIECES_PER_ACTOR * count);
        List<Chain> pieces = new ArrayList<>();
        for (Block block : stored.blocks()) {
            var whole = new Blocks(stage.schema(), List.of(block));
            for (long from = 0; from < block.rows(); from += pieceRows)
                pieces.add(Chain.of(new Piece(whole, from, Math.min(pieceRows, block.rows() - from)), stage.schema()));
        }
        return pieces;
    }

    @Override
    public String describe() {
        return step.describe() + ", on actors with " + actors.resources() + " each";
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    private record Piece(Blocks whole, long from, long count) implements Shard {
        @Override
        public boolean isRepeatable() {
            return whole.isRepeatable();
        }

        @Override
        public String open(Session session) throws IOException {
            return "SELECT * FROM (" + whole.open(session) + ") LIMIT " + count + " OFFSET " + from;
        }

        @Override
        public OptionalLong rows() {
            return OptionalLong.of(count);
        }
    }

    private record OnPool(Step step, ActorSet actors) implements Step {
        @Override
        public Schema schema(Session session, Schema input) {
            return step.schema(session, input);
        }

        @Override
        public String apply(ShardRun run, Relation input) throws IOException {
            return step.apply(run, input);
        }

        @Override
        public String describe() {
            return step.describe();
        }

        @Override
        public Optional<Pool> pool() {
            return Optional.of(actors);
        }
    }
}
