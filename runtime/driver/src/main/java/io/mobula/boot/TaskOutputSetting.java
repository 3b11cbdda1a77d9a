package io.mobula.boot;

import io.mobula.api.ConnectOptions;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.attach.message.Listening.Mode;
import java.util.Map;

/** Decides whether a driver shows the output of its tasks and actors, from the options or else the environment. */
final class TaskOutputSetting {
    private static final String VARIABLE = "MOBULA_LOG_TO_DRIVER";

    private TaskOutputSetting() {}

    static Mode of(ConnectOptions options, Map<String, String> environment) {
        return options.taskOutput()
                .map(chosen -> switch (chosen) {
                    case SHOWN -> Mode.LINES;
                    case LEFT_ON_NODES -> Mode.NAMES_ONLY;
                })
                .orElseGet(() -> of(environment.getOrDefault(VARIABLE, "")));
    }

    private static Mode of(String variable) {
        return switch (variable) {
            case "", "on" -> Mode.LINES;
            case "off" -> Mode.NAMES_ONLY;
            default ->
                throw new StartException(
                        ErrorCode.CONFIG_INVALID,
                        VARIABLE + "=" + variable + " is not valid. Set it to on or off, or leave it out",
                        null);
        };
    }
}
