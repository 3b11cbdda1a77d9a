package io.mobula.data.sql;

import io.mobula.api.resource.Bytes;
import io.mobula.data.TableException;
import io.mobula.data.TableException.Code;
import java.sql.SQLException;

/** Gives the errors of DuckDB a code and a remedy. They differ only in their text. */
final class SqlErrors {
    private SqlErrors() {}

    static TableException translate(SQLException error, long memoryBytes) {
        String message = String.valueOf(error.getMessage());
        // The rest quotes the generated query, or advises settings that users cannot reach.
        String cause = message.split("\\n+(LINE \\d+:|Possible solutions:)", 2)[0].strip();
        if (cause.startsWith("Out of Memory Error") && !cause.contains("max_temp_directory_size")) {
            return new TableException(
                    Code.TABLE_OUT_OF_MEMORY,
                    "A task needs more than its " + Bytes.of(memoryBytes) + " of memory: " + cause
                            + ". Raise the table's taskMemory, or lower its shardSize.",
                    error);
        }
        if (cause.matches("(?s).*(Could not (write|fsync)|No space left on device|max_temp_directory_size).*")) {
            return new TableException(
                    Code.TABLE_WRITE_FAILED, cause + ". Make room on that disk, then run the action again.", error);
        }
        boolean invalid = cause.matches("(?s)(Parser|Binder|Catalog) Error.*");
        // Progress lines show only the first line of a failure, and the similar names are the remedy.
        cause = cause.replaceFirst("\\n+Candidate bindings:", " Similar columns:");
        return new TableException(invalid ? Code.TABLE_BAD_SQL : Code.TABLE_QUERY_FAILED, cause, error);
    }
}
