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
        /**
         * DuckDB's native library could not be loaded. Remedy: Use a supported platform, and a {@code java.io.tmpdir}
         * that has room and may hold programs.
         */
        TABLE_ENGINE_MISSING,
        /** No file matches the pattern. Remedy: Check the path that the message shows. */
        TABLE_NO_FILES,
        /**
         * A file cannot be read, is cut off, or has another format. Remedy: Repair the file, or leave it out of the
         * pattern.
         */
        TABLE_BAD_FILE,
        /**
         * A file has changed since the action began, or a node cannot find it. Remedy: Run the action again when the
         * file is complete. Share its folder with all nodes.
         */
        TABLE_FILE_CHANGED,
        /**
         * Files or tables that are read as one have different columns or types. Remedy: Make them equal, or use the
         * option that the message names.
         */
        TABLE_SCHEMAS_DIFFER,
        /**
         * A column does not exist, exists twice, or has a type that the operation cannot use. Remedy: Correct the name,
         * or rename or cast the column.
         */
        TABLE_BAD_COLUMN,
        /**
         * A SQL expression is invalid, needs the rows of other shards, or is random before a split. Remedy: Correct it.
         * Use {@code groupBy} for aggregates, and {@code join} for subqueries.
         */
        TABLE_BAD_SQL,
        /**
         * DuckDB could not compute a value, for example because a cast failed. Remedy: Correct the data or the
         * expression; {@code TRY_CAST} gives null instead.
         */
        TABLE_QUERY_FAILED,
        /** A task needs more memory than its limit. Remedy: Raise {@code taskMemory}, or lower {@code shardSize}. */
        TABLE_OUT_OF_MEMORY,
        /**
         * A value does not fit its Java type or its column exactly, or a function has returned no valid row.
         * Remedy: Use the type that the message names, or convert the value first.
         */
        TABLE_BAD_VALUE,
        /**
         * A function has thrown a checked exception or an error, which is the cause, or its actors die again and again.
         * Remedy: Fix the cause. If actors lack memory, lower {@code batchSize} or {@code count}, or raise
         * {@code executor.heap}.
         */
        TABLE_FUNCTION_FAILED,
        /**
         * The table has more rows than {@code toList} accepts. Remedy: Raise {@code maxRows}, or use {@code limit} or
         * {@code stream}.
         */
        TABLE_TOO_MANY_ROWS,
        /**
         * The nodes cannot hold all actors of the table's actor pool. Remedy: Lower the count or the resources, or add
         * nodes.
         */
        TABLE_POOL_TOO_LARGE,
        /**
         * A database has refused a request, or cannot be reached. Remedy: Read its answer in the message. Check the
         * driver, the URL, the login and the query.
         */
        TABLE_DATABASE_FAILED,
        /**
         * The output exists already, holds files that are not parts of a table, is a link, or belongs to the input.
         * Remedy: Choose another place. {@code IfExists.REPLACE} replaces an earlier table.
         */
        TABLE_OUTPUT_EXISTS,
        /**
         * The output or a temporary file could not be written. Remedy: Check the free space and the permissions, and
         * that all nodes share the folder.
         */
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
