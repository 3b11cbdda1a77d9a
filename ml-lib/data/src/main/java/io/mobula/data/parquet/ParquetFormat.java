package io.mobula.data.parquet;

import io.mobula.data.file.FileFormat;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.nio.file.Path;

/** Writes Parquet files, compressed with Snappy. */
public record ParquetFormat() implements FileFormat {
    @Override
    public String extension() {
        return ".parquet";
    }

    @Override
    public long write(Session session, Relation rows, Path file) {
        return session.execute("COPY (" + rows.query() + ") TO " + Sql.text(file.toString()) + " (FORMAT parquet)");
    }
}
