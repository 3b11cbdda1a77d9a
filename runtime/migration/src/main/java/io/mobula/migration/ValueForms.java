package io.mobula.migration;

import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.text;

import java.util.List;
import java.util.Map;

/** The earlier forms of saved values and failures, which occur in many kinds of record. */
final class ValueForms {
    static final Form FILE = message(text(1), number(2));
    static final Layout VALUE_FIELDS = Layout.of(field(1, message(text(1), list(2, FILE))), number(2));
    static final Form VALUE = message(VALUE_FIELDS);

    private static final int TYPES = 1;
    private static final int RETRY_AFTER_MILLIS = 8;
    private static final String RETRY_AFTER = "retry_after:";

    /** The flags of a failure by their fields. They were written among the names of the exception's classes. */
    private static final Map<String, Integer> FLAGS = Map.of(
            "asset_check_failed",
            4,
            "retry_cannot_help",
            5,
            "child_process_died",
            6,
            "step_was_marked",
            7,
            "process_was_drained",
            9);

    private static final Form THROWN =
            message(Layout.of(list(TYPES, TEXT), text(2), field(3, VALUE)).disguised(ValueForms::flagsFromTypes));

    static final Form FAILURE = message(text(1), number(2), text(3), field(4, THROWN));

    private ValueForms() {}

    private static Fields flagsFromTypes(Fields thrown) {
        List<String> types = thrown.texts(TYPES);
        thrown.remove(TYPES);
        for (String type : types) {
            Integer flag = FLAGS.get(type);
            if (flag != null) thrown.add(flag, 1);
            else if (!type.startsWith(RETRY_AFTER)) thrown.add(TYPES, type);
            else thrown.add(RETRY_AFTER_MILLIS, Long.parseLong(type.substring(RETRY_AFTER.length())));
        }
        return thrown;
    }
}
