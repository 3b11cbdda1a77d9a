package io.mobula.data.json;

import io.mobula.data.file.FileFormat;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.nio.file.Path;

/** Writes one JSON object for each row. */
public record JsonFormat() implements FileFormat {
    @Override
    public String extension() {
        return ".jsonl";
    }

    @Override
    public long write(Session session, Relation rows, Path file) {
        return session.execute("COPY (" + rows.query() + ") TO " + Sql.text(file.toString()) + " (FORMAT json)");
    }
}
