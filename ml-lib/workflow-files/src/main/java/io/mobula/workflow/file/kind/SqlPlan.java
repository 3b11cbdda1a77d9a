package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlScript.Part;
import java.util.ArrayList;
import java.util.List;

/** Decides which texts the driver gets, and which of them run for each item of {@code batch}, before anything runs. */
final class SqlPlan {
    /**
     * Statements that follow each other.
     *
     * @param repeats whether all of them run for the first item of the batch, then all for the second, and so on
     */
    record Group(List<Part> parts, boolean repeats) {}

    private SqlPlan() {}

    static List<Group> of(SqlSession.Work work, SqlDialect dialect) throws SqlFailure {
        var groups = new ArrayList<Group>();
        for (int index = 0; index < work.statements().size(); index++) {
            SqlText item = work.statements().get(index);
            List<Part> parts = SqlScript.divide(item, index + 1, dialect);
            // Workflows for PostgreSQL may rely on a text that repeats as a whole.
            if (dialect == SqlDialect.POSTGRES || parts.isEmpty()) groups.add(new Group(parts, needsBatch(item, work)));
            else groups.addAll(group(parts, work));
        }
        if (dialect == SqlDialect.SQLITE || dialect == SqlDialect.POSTGRES) checkTransactions(groups, work);
        return groups;
    }

    private static List<Group> group(List<Part> parts, SqlSession.Work work) {
        var groups = new ArrayList<Group>();
        for (Part part : parts) {
            boolean repeats = needsBatch(part.text(), work);
            if (groups.isEmpty() || groups.getLast().repeats != repeats)
                groups.add(new Group(new ArrayList<>(), repeats));
            groups.getLast().parts.add(part);
        }
        return groups;
    }

    private static boolean needsBatch(SqlText text, SqlSession.Work work) {
        return !work.parameters().keySet().containsAll(text.names());
    }

    /** The check of the file does not know the database, so it takes the {@code END} of a body for a commit. */
    private static void checkTransactions(List<Group> groups, SqlSession.Work work) throws SqlFailure {
        List<String> statements = groups.stream()
                .flatMap(group -> group.parts.stream())
                .map(part -> part.text().code().strip())
                .map(code -> code.equalsIgnoreCase("end") ? "commit" : code)
                .toList();
        try {
            SqlTransactions.check(statements, work.isTransaction());
        } catch (IllegalArgumentException wrong) {
            throw SqlFailure.lasting("Nothing was run, because " + wrong.getMessage());
        }
    }
}
