package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlPlan.Group;
import io.mobula.workflow.file.kind.SqlScript.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes a statement such as {@code SET LOCAL} last to the end of its text in a step without a transaction. It does so
 * when PostgreSQL gets the text whole, but the step sends each statement alone.
 */
final class PostgresLocalSettings {
    /** Outside a transaction, PostgreSQL answers these with a warning and goes on. */
    private static final Pattern SETTING = Pattern.compile("(?i)\\s*+set\\s++(?:local|transaction|constraints)\\b");

    private static final Pattern OTHER_LOCAL_EFFECT = Pattern.compile(
            "(?is)\\bset_config\\s*+\\(.*?,\\s*+true\\s*+\\)|advisory_xact_lock|\\bon\\s++commit\\s++(?:drop|delete)\\b");

    private static final SqlText BEGIN = SqlText.parse("BEGIN");

    private PostgresLocalSettings() {}

    /** Puts a transaction around the rest of each text that needs one. A group must be one text. */
    static List<Group> enclose(List<Group> groups) throws SqlFailure {
        var enclosed = new ArrayList<Group>();
        boolean isOpen = false;
        for (Group group : groups) {
            var parts = new ArrayList<Part>();
            boolean commits = false;
            for (int index = 0; index < group.parts().size(); index++) {
                Part part = group.parts().get(index);
                if (!isOpen && !commits) {
                    commits = needsTransaction(part, index == group.parts().size() - 1);
                    if (commits) parts.add(new Part(part.place(), BEGIN));
                }
                parts.add(part);
                if (SqlTransactions.opens(part) || SqlTransactions.ends(part)) {
                    isOpen = SqlTransactions.opens(part) || SqlTransactions.chains(part);
                    commits = false;
                }
            }
            enclosed.add(new Group(parts, group.repeats(), commits));
        }
        return enclosed;
    }

    private static boolean needsTransaction(Part part, boolean endsText) throws SqlFailure {
        String code = part.text().code();
        boolean isSetting = SETTING.matcher(code).lookingAt();
        if (isSetting && endsText)
            throw SqlFailure.refusal("PostgreSQL ignores the setting in " + part.place()
                    + " outside a transaction. Put it before its statements in one text,"
                    + " or remove \"transaction: false\"");
        return !endsText && (isSetting || OTHER_LOCAL_EFFECT.matcher(code).find());
    }
}
