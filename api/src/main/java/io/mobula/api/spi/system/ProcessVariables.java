package io.mobula.api.spi.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import java.util.Map;
import java.util.Optional;

/**
 * The rules for the environment variables of the processes that Mobula starts. For a detached actor's own process, a
 * value may name a secret, which the node reads when it starts the process.
 */
public final class ProcessVariables {
    /** The limit for all names and values together, which are stored in the control log. */
    public static final int MOST_BYTES = 32 << 10;

    /** The variable with the cluster's token. Processes that run users' code must not inherit it. */
    public static final String TOKEN = "MOBULA_TOKEN";

    /** The variable with the token of a job. The commands of steps must not inherit that of a submitted program. */
    public static final String JOB_TOKEN = "MOBULA_JOB_TOKEN";

    /** The system property in which an executor has the {@link #JOB_TOKEN} for its steps. */
    public static final String JOB_TOKEN_PROPERTY = "mobula.executor.job-token";

    /** Begins a value that names a secret. No real value contains a NUL character. */
    private static final String SECRET = "\0secret ";

    private ProcessVariables() {}

    /** The value that stands for this secret. */
    public static String ofSecret(String name) {
        return SECRET + name;
    }

    /** The name of the secret that a value stands for; empty for a plain value. */
    public static Optional<String> secretIn(String value) {
        return value.startsWith(SECRET) ? Optional.of(value.substring(SECRET.length())) : Optional.empty();
    }

    /** Throws {@code IllegalArgumentException} if no process can have this variable. The message leaves out the value. */
    public static void checkPlain(String name, String value) {
        if (name.isBlank() || name.indexOf('=') >= 0 || name.indexOf('\0') >= 0)
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(name)
                            + "' cannot be the name of an environment variable: it is blank, or contains '=' or a NUL character");
        if (value.indexOf('\0') >= 0)
            throw new IllegalArgumentException("The value of the environment variable " + PrintableText.of(name)
                    + " contains a NUL character. Encode binary data with Base64");
    }

    /** Checks each variable like {@link #checkPlain}, but allows secrets, and checks the size of all. */
    public static void check(Map<String, String> variables) {
        long bytes = 0;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            String value = secretIn(variable.getValue()).orElse(variable.getValue());
            checkPlain(variable.getKey(), value);
            bytes += variable.getKey().getBytes(UTF_8).length + (long) value.getBytes(UTF_8).length;
        }
        if (bytes > MOST_BYTES)
            throw new IllegalArgumentException(
                    "The environment variables have %,d bytes together, and at most %d KiB are allowed. Put large values into files"
                            .formatted(bytes, MOST_BYTES >> 10));
    }
}
