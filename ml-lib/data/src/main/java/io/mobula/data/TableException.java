package io.mobula.data;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.RetryAdvice;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Thrown when a table cannot be read, computed or written. An action that fails has committed no output. */
public final class TableException extends CodedException implements RetryAdvice {
    private static final long serialVersionUID = 1L;

    /** The reason of the failure. The message ends with it. */
    public enum Code {
        /** DuckDB's native library could not be loaded. */
        TABLE_ENGINE_MISSING,
        /** No file matches the pattern. */
        TABLE_NO_FILES,
        /** A file cannot be read, is cut off, or has another format. */
        TABLE_BAD_FILE,
        /** A file has changed or vanished since the action began. */
        TABLE_FILE_CHANGED,
        /** Files or tables that are read as one have different columns or types. */
        TABLE_SCHEMAS_DIFFER,
        /** A column does not exist, exists twice, or has a type that the operation cannot use. */
        TABLE_BAD_COLUMN,
        /** A SQL expression is invalid, or needs rows of other shards. */
        TABLE_BAD_SQL,
        /** DuckDB could not compute a value, for example because a cast failed. */
        TABLE_QUERY_FAILED,
        /** A task needs more memory than its limit. */
        TABLE_OUT_OF_MEMORY,
        /** A value does not fit its Java type or its column exactly, or a function has returned no valid row. */
        TABLE_BAD_VALUE,
        /** A function has thrown a checked exception or an error, which is the cause, or its actors die again and again. */
        TABLE_FUNCTION_FAILED,
        /** The table has more rows than {@code toList} accepts. */
        TABLE_TOO_MANY_ROWS,
        /** The nodes cannot hold all actors of a pool. */
        TABLE_POOL_TOO_LARGE,
        /** A database has refused a request, or cannot be reached. */
        TABLE_DATABASE_FAILED,
        /** The output exists already. */
        TABLE_OUTPUT_EXISTS,
        /** The output or a temporary file could not be written, for example because the disk is full. */
        TABLE_WRITE_FAILED
    }

    private final Code code;

    public TableException(Code code, String message) {
        this(code, message, null);
    }

    public TableException(Code code, String message, @Nullable Throwable cause) {
        super(code.name(), message, Map.of(), cause);
        this.code = code;
    }

    public Code code() {
        return code;
    }

    /** False for a mistake in an expression or in the name of a column. */
    @Override
    public boolean retryMayHelp() {
        return code != Code.TABLE_BAD_SQL && code != Code.TABLE_BAD_COLUMN;
    }

    @Override
    public String codeName() {
        return code.name();
    }
}
