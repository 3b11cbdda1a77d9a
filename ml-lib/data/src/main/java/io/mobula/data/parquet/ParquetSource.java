package io.mobula.data.parquet;

import io.mobula.data.file.InputFile;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Shard;
import io.mobula.data.plan.Source;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.util.List;

/** The Parquet files of a pattern. */
public record ParquetSource(String pattern) implements Source {
    public ParquetSource {
        pattern = InputFile.absolute(pattern);
    }

    @Override
    public Scan open(Job job) {
        List<Whole> shards = InputFile.list(pattern).stream().map(Whole::new).toList();
        try {
            return new Scan(job.session().describe(shards.getFirst().open(job.session())), () -> shards);
        } catch (IOException e) {
            throw Session.cannotWrite("a copy of " + pattern, e);
        }
    }

    @Override
    public String describe() {
        return "read Parquet " + pattern;
    }

    private record Whole(InputFile file) implements Shard {
        @Override
        public String open(Session session) throws IOException {
            return "SELECT * FROM read_parquet(" + Sql.fileToRead(file.fetch(session)) + ", hive_partitioning = false)";
        }

        @Override
        public void verify() {
            file.verify();
        }
    }
}
