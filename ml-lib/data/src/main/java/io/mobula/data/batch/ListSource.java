package io.mobula.data.batch;

import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.QueryStream;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Shard;
import io.mobula.data.plan.Source;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.data.value.Sizes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The rows of a list. The shards do not depend on the cluster, so samples and files are the same everywhere. */
public record ListSource(RowWriter writer, List<?> rows) implements Source {
    private static final int SHARDS = 16;
    private static final int MIN_SHARD_ROWS = 64;
    private static final int BYTES_PER_VALUE = 8;

    public ListSource {
        rows = List.copyOf(rows);
    }

    @Override
    public Scan open(Job job) {
        return new Scan(
                job.session().describe(Sql.empty(writer.declared())),
                () -> shards(job.limits().shardBytes()));
    }

    private List<Part> shards(long maxBytes) {
        int maxRows = Math.max(MIN_SHARD_ROWS, Math.ceilDiv(rows.size(), SHARDS));
        long fixedBytes = (long) BYTES_PER_VALUE * writer.declared().columns().size();
        List<Part> shards = new ArrayList<>();
        for (int from = 0, to = 0; from < rows.size(); from = to) {
            for (long bytes = 0; to < rows.size() && to - from < maxRows && bytes < maxBytes; to++)
                bytes += fixedBytes + Sizes.of(rows.get(to));
            shards.add(new Part(writer, new ArrayList<>(rows.subList(from, to))));
        }
        return shards;
    }

    @Override
    public String describe() {
        return "list of " + rows.size() + " rows";
    }

    private record Part(RowWriter writer, List<?> part) implements Shard {
        @Override
        public boolean isRepeatable() {
            return true;
        }

        @Override
        public String open(Session session) {
            List<ArrowType> types = JavaRows.arrowTypes(session, writer.declared(), QueryStream.Types.LOSSLESS);
            Iterator<?> left = part.iterator();
            String view = JavaRows.register(session, types, buffers -> {
                if (!left.hasNext()) return null;
                @Nullable Object[] batch = writer.take(left);
                return ArrowArray.of(buffers, batch.length, new BitSet(), writer.write(types, batch, buffers));
            });
            return JavaRows.select(view, writer.declared(), i -> i);
        }

        @Override
        public OptionalLong rows() {
            return OptionalLong.of(part.size());
        }
    }
}
