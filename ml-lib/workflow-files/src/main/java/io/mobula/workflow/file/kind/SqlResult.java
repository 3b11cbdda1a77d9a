package io.mobula.workflow.file.kind;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has returned, and the number that it has returned or changed.
 *
 * @param count null if the driver does not tell it
 */
record SqlResult(List<?> rows, @Nullable Long count, boolean isQuery) {
    static final SqlResult NOTHING = new SqlResult(List.of(), 0L, false);

    /** @param count as JDBC gives it, which is negative if it is not known */
    static SqlResult ofChange(long count) {
        return new SqlResult(List.of(), count < 0 ? null : count, false);
    }

    /** Reads all results, because a server may run a statement of a text only when the one before has been read. */
    static SqlResult last(Statement statement, boolean beginsWithRows, SqlRows reader) throws SQLException {
        SqlResult result = NOTHING;
        for (boolean hasRows = beginsWithRows; ; hasRows = statement.getMoreResults()) {
            if (hasRows) {
                List<?> rows = reader.read(statement.getResultSet());
                result = new SqlResult(rows, (long) rows.size(), true);
            } else {
                long count = statement.getUpdateCount();
                if (count == -1) return result;
                result = ofChange(count);
            }
        }
    }

    static SqlResult sum(List<SqlResult> results) {
        var rows = new ArrayList<Object>();
        Long total = 0L;
        for (SqlResult result : results) {
            rows.addAll(result.rows);
            total = total == null || result.count == null ? null : total + result.count;
        }
        return new SqlResult(rows, total, !rows.isEmpty());
    }

    Object toValue() {
        var fields = new TreeMap<String, @Nullable Object>();
        fields.put("rows", rows);
        fields.put("count", count);
        return fields;
    }
}
