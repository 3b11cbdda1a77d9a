package io.mobula.run.exec;

import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks JSON for a workflow in a process that lacks the workflow's classes. Each implementation is a record of Mobula
 * that is stored as JSON, so its name and its components stay.
 */
public interface JsonCheck {
    /** Throws {@link IllegalArgumentException}, with the name of the field, if the workflow would refuse the text. */
    void check(String json);

    /** The form that asks a person for such a value. */
    FormField form();

    /** The stored form: one line with the name of the class and its components. */
    static String toText(JsonCheck check) {
        return check.getClass().getName() + " " + JsonMapper.shared().writeValueAsString(check);
    }

    /** Empty if this process cannot read the text, as without the module of workflow files. The run then is the first to check. */
    static Optional<JsonCheck> parse(String text) {
        String[] parts = text.split(" ", 2);
        try {
            Class<?> type = Class.forName(parts[0], false, JsonCheck.class.getClassLoader());
            if (!JsonCheck.class.isAssignableFrom(type)) return Optional.empty();
            return Optional.ofNullable(
                    (JsonCheck) JsonInput.of(type).keepingDecimals().read(parts[1], IllegalArgumentException::new));
        } catch (ClassNotFoundException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
