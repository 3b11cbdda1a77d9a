package io.mobula.data.provider;

import io.mobula.data.sql.Sql;
import io.mobula.workflow.Partition;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts literals in place of {@code $partition}, {@code $partition_start} and {@code $partition_end} in the SQL of a step.
 * They have no type, so a time is local for a column without a zone, and an instant for a column with one.
 */
final class PartitionValues {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    /** Finds the parameters, and passes over texts, comments and names. */
    private static final Pattern TOKEN = Pattern.compile(
            "[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|'[^']*+'|\"[^\"]*+\"|--[^\\n]*+|/\\*.*?\\*/|(?<tag>\\$\\w*\\$).*?\\k<tag>"
                    + "|\\w[\\w$]*+|\\$partition(?<part>|_start|_end)\\b",
            Pattern.DOTALL);

    private final Optional<Partition> partition = Partition.find();
    private boolean isUsed;

    /** Whether the step has a partition, and none of its SQL so far has a parameter. */
    boolean isIgnored() {
        return partition.isPresent() && !isUsed;
    }

    String bind(String sql) {
        return bind(sql, "");
    }

    /** A column of text would be compared with a time letter by letter. The branch that never runs makes that an error. */
    String bindCondition(String sql) {
        String typed = bind(sql, "::TIMESTAMPTZ");
        String plain = bind(sql);
        return typed.equals(plain) ? plain : "CASE WHEN false THEN (" + typed + "\n) ELSE (" + plain + "\n) END";
    }

    private String bind(String sql, String timeCast) {
        return TOKEN.matcher(sql).replaceAll(token -> {
            String part = token.group("part");
            if (part == null) return Matcher.quoteReplacement(token.group());
            isUsed = true;
            Partition own = partition.orElseThrow(() -> new IllegalArgumentException("The table step uses "
                    + token.group() + ", but its asset has no partitions. Declare them in \"produces\""));
            String literal = part.isEmpty()
                    ? Sql.text(own.key())
                    : time(part.equals("_start") ? own.start() : own.end()) + timeCast;
            return Matcher.quoteReplacement("(" + literal + ")");
        });
    }

    private static String time(ZonedDateTime time) {
        return Sql.text(TIME.format(time));
    }
}
