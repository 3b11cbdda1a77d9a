package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlScript.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The statements that SQLite treats in a way of its own: pragmas, savepoints, and those without a count. */
final class SqliteStatements {
    private static final String PRAGMA = "pragma\\b\\s*+(?:[^.=(]++\\.\\s*+)?";

    /** Within a transaction, SQLite ignores these settings or fails. */
    private static final Pattern NEEDS_NO_TRANSACTION =
            Pattern.compile(PRAGMA + "(?<name>foreign_keys|journal_mode|synchronous|temp_store)\\s*+[=(]");

    private static final Pattern IGNORED = Pattern.compile(PRAGMA + "(?<name>foreign_keys|journal_mode)\\s*+[=(]");

    /** These change the data, or last only until the next commit. */
    private static final Pattern NEEDS_TRANSACTION = Pattern.compile(
            PRAGMA
                    + "(?:user_version|schema_version|application_id|default_cache_size|incremental_vacuum|optimize|defer_foreign_keys)\\b");

    private static final Pattern NO_CHANGE =
            Pattern.compile("(?:pragma|select|values|explain|commit|end|rollback|savepoint|release)\\b");

    private static final Pattern COUNTED = Pattern.compile("(?:insert|replace|update|delete|with)\\b");

    private static final Pattern CHANGES_SCHEMA = Pattern.compile("(?i)\\s*+(?:create|alter|drop|attach|detach)\\b");

    private static final Pattern SAVEPOINT = Pattern.compile(
            "(?s)(?:(?<sets>savepoint)|(?<releases>release)|rollback\\b.*?\\bto)\\b(?:\\s++savepoint\\b)?\\s*+(?<name>.+)");

    private SqliteStatements() {}

    /** The number of pragmas at the start that must run before the step's transaction. */
    static int setupLength(List<Part> parts) {
        int length = 0;
        for (int index = 0; index < parts.size(); index++) {
            String words = words(parts.get(index));
            if (!words.startsWith("pragma") || NEEDS_TRANSACTION.matcher(words).lookingAt()) break;
            if (NEEDS_NO_TRANSACTION.matcher(words).lookingAt()) length = index + 1;
        }
        return length;
    }

    /** After any other statement, the driver repeats the count of an earlier one. */
    static boolean hasCount(Part part) {
        return COUNTED.matcher(words(part)).lookingAt();
    }

    static boolean changesSchema(SqlText text) {
        return CHANGES_SCHEMA.matcher(text.code()).lookingAt();
    }

    /** Refuses a change that relies on an ignored pragma, and one that an open savepoint would lose. */
    static void check(List<Part> parts, boolean isTransaction) throws SqlFailure {
        var savepoints = new ArrayList<String>();
        boolean hasBegun = isTransaction;
        boolean hasUnsavedWork = false; // since the outermost savepoint, which is a transaction too
        String ignored = null;
        for (Part part : parts) {
            String words = words(part);
            Matcher savepoint = SAVEPOINT.matcher(words);
            Matcher pragma = IGNORED.matcher(words);
            if (SqlTransactions.ends(part)) {
                hasBegun = false;
                savepoints.clear();
            } else if (SqlTransactions.opens(part)) hasBegun = true;
            else if (savepoint.matches()) hasUnsavedWork &= !undoesAll(savepoint, savepoints);
            else if (pragma.lookingAt()) {
                if (hasBegun || !savepoints.isEmpty()) ignored = pragma.group("name") + " in " + part.place();
            } else if (!NO_CHANGE.matcher(words).lookingAt()
                    || NEEDS_TRANSACTION.matcher(words).lookingAt()) {
                if (ignored != null && !words.startsWith("pragma"))
                    throw SqlFailure.refusal("SQLite ignores PRAGMA " + ignored + " within a transaction."
                            + " Make it the first statement, or set \"transaction: false\" and put it before BEGIN");
                hasUnsavedWork = true;
            }
            hasUnsavedWork &= !savepoints.isEmpty();
        }
        if (hasUnsavedWork && !hasBegun)
            throw SqlFailure.refusal("SAVEPOINT " + savepoints.getFirst()
                    + " begins a transaction that no statement ends, so its changes would be lost."
                    + " Add RELEASE " + savepoints.getFirst() + ", or remove \"transaction: false\"");
    }

    /** Applies the statement to the open savepoints, and tells whether it rolls back to the outermost one. */
    private static boolean undoesAll(Matcher statement, List<String> savepoints) {
        String name = statement.group("name");
        int index = savepoints.lastIndexOf(name);
        boolean releases = statement.group("releases") != null;
        if (statement.group("sets") != null) savepoints.add(name);
        else if (index >= 0) {
            savepoints.subList(releases ? index : index + 1, savepoints.size()).clear();
            return index == 0 && !releases;
        }
        return false;
    }

    private static String words(Part part) {
        return part.text().unquoted().strip().toLowerCase(Locale.ROOT);
    }
}
