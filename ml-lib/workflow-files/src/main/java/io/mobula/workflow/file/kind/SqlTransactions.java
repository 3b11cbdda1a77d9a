package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlScript.Part;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that a step's own statements for transactions, such as {@code COMMIT}, fit its setting {@code transaction}. */
final class SqlTransactions {
    /** {@code BEGIN} before other words opens a block of a procedure. */
    private static final Pattern OPENS = Pattern.compile(
            "(?is)begin(?:\\s++(?:work|tran|transaction|isolation|read|deferred|immediate|exclusive)\\b.*)?|start\\s++transaction\\b.*");

    /** A rollback to a savepoint keeps the transaction. */
    private static final Pattern ENDS =
            Pattern.compile("(?is)(?:commit|abort|rollback(?!.*\\bto\\b))\\b.*|end\\s++(?:work|transaction)\\b.*");

    private static final Pattern CHAINS = Pattern.compile("(?i)\\band\\s++chain\\b");
    private static final Pattern SETS_AUTOCOMMIT = Pattern.compile(
            "(?i)set\\s++(?:session\\s++|@@(?:session\\.)?)?autocommit\\b[\\s=]*+(?<off>(?:0|off|false)\\b)?");
    private static final Pattern CHANGES = Pattern.compile("(?i)(?:insert|update|delete|merge|replace)\\b");
    private static final Pattern NEVER_COMMITS = Pattern.compile("(?i)(?:select|with)\\b|\\z");

    private SqlTransactions() {}

    static boolean opens(Part part) {
        return OPENS.matcher(code(part)).matches();
    }

    static boolean ends(Part part) {
        return ends(code(part), false);
    }

    /** Whether a statement that {@link #ends} a transaction begins the next one. */
    static boolean chains(Part part) {
        return CHAINS.matcher(code(part)).find();
    }

    /** Checks a script that is divided for its database, so that no part is a piece of a body. */
    static void checkParts(List<Part> parts, boolean isTransaction) throws SqlFailure {
        try {
            check(parts.stream().map(SqlTransactions::code).toList(), isTransaction, false);
        } catch (IllegalArgumentException wrong) {
            throw SqlFailure.refusal(String.valueOf(wrong.getMessage()));
        }
    }

    /**
     * @param statements the code between the semicolons, also those within bodies, without comments
     * @throws IllegalArgumentException if the step would commit only a part of its changes, or lose them
     */
    static void check(List<String> statements, boolean isTransaction) {
        check(statements, isTransaction, true);
    }

    private static void check(List<String> statements, boolean isTransaction, boolean mayHaveBodies) {
        boolean isOpen = false;
        // After SET autocommit = 0 or COMMIT AND CHAIN, a change needs a commit without any BEGIN.
        boolean isManual = false;
        boolean isChained = false;
        boolean isPending = false;
        for (String statement : statements) {
            boolean ends = ends(statement, mayHaveBodies && !isOpen && !isChained);
            if (ends && isTransaction)
                throw new IllegalArgumentException(
                        "a statement ends the transaction, which the step does itself after the last one. Remove BEGIN, COMMIT and ROLLBACK, or set \"transaction: false\"");
            isOpen = !ends && (isOpen || OPENS.matcher(statement).matches());
            if (ends) isChained = CHAINS.matcher(statement).find();
            Matcher setting = SETS_AUTOCOMMIT.matcher(statement);
            if (setting.lookingAt()) isManual = setting.group("off") != null;
            if (CHANGES.matcher(statement).lookingAt()) isPending = isManual || isChained;
            else isPending &= NEVER_COMMITS.matcher(statement).lookingAt();
        }
        if (!isTransaction && (isOpen || isPending))
            throw new IllegalArgumentException(
                    "a statement begins a transaction that none ends, so its changes would be lost. Add COMMIT, or remove \"transaction: false\"");
    }

    /** A lone {@code END} commits, unless it ends the body of a trigger or a procedure. */
    private static boolean ends(String code, boolean mayEndBody) {
        return ENDS.matcher(code).matches() || (!mayEndBody && code.equalsIgnoreCase("end"));
    }

    private static String code(Part part) {
        return part.text().code().strip();
    }
}
