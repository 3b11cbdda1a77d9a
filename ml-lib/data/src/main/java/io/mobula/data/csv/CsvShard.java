package io.mobula.data.csv;

import io.mobula.data.Schema;
import io.mobula.data.plan.Shard;
import io.mobula.data.sql.Session;
import io.mobula.data.text.PlainCsv;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/** The pieces of CSV files that one task reads. */
record CsvShard(List<CsvPiece> pieces, Schema schema) implements Shard {
    @Override
    public String open(Session session) throws IOException {
        try (var plain = new PlainCsv(session, schema)) {
            for (CsvPiece piece : pieces) {
                var _ = piece.convert(plain);
            }
            return plain.query();
        }
    }

    @Override
    public OptionalLong rows() {
        return pieces.getFirst().options().skipBadRows()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        pieces.stream().mapToLong(piece -> piece.span().rows()).sum());
    }

    @Override
    public boolean isRepeatable() {
        return true;
    }

    @Override
    public void verify() {
        pieces.forEach(piece -> piece.layout().file().input().verify());
    }
}
