package io.mobula.workflow.file.kind;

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

    static boolean opens(String code) {
        return OPENS.matcher(code).matches();
    }

    static boolean ends(String code) {
        return ENDS.matcher(code).matches();
    }

    /** Once a script is divided for its database, a lone {@code END} cannot be the end of a body. */
    static String code(SqlScript.Part part) {
        String code = part.text().code().strip();
        return code.equalsIgnoreCase("end") ? "commit" : code;
    }

    /**
     * @param statements the code of each statement, without comments and without its semicolon
     * @throws IllegalArgumentException if the step would commit only a part of its changes, or lose them
     */
    static void check(List<String> statements, boolean isTransaction) {
        boolean isOpen = false;
        for (String statement : statements) {
            boolean ends = ends(statement) || (isOpen && statement.equalsIgnoreCase("end"));
            if (ends && isTransaction)
                throw new IllegalArgumentException(
                        "a statement ends the transaction, which the step does itself after the last one. Remove BEGIN, COMMIT and ROLLBACK, or set \"transaction: false\"");
            isOpen = !ends && (isOpen || opens(statement));
        }
        if (!isTransaction && (isOpen || endsInImplicitTransaction(statements)))
            throw new IllegalArgumentException(
                    "a statement begins a transaction that none ends, so its changes would be lost. Add COMMIT, or remove \"transaction: false\"");
    }

    /** After {@code SET autocommit = 0} or {@code COMMIT AND CHAIN}, a change needs a commit without any {@code BEGIN}. */
    private static boolean endsInImplicitTransaction(List<String> statements) {
        boolean isManual = false;
        boolean isChained = false;
        boolean isPending = false;
        for (String statement : statements) {
            Matcher setting = SETS_AUTOCOMMIT.matcher(statement);
            if (setting.lookingAt()) isManual = setting.group("off") != null;
            if (ends(statement) || statement.equalsIgnoreCase("end"))
                isChained = CHAINS.matcher(statement).find();
            if (CHANGES.matcher(statement).lookingAt()) isPending = isManual || isChained;
            else isPending &= NEVER_COMMITS.matcher(statement).lookingAt();
        }
        return isPending;
    }
}
