package io.mobula.python.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.system.ProcessVariables;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The form in which lasting work stores the values of {@code env_vars}: a NUL character, which no plain value has, and the
 * encrypted bytes in Base64. Equal values give equal texts.
 */
final class EncryptedVariables {
    private static final String START = "\0";

    private EncryptedVariables() {}

    /** Keeps the values that are encrypted already. */
    static Map<String, String> encrypt(Map<String, String> variables, RunStorage storage) {
        var all = new TreeMap<>(variables);
        all.replaceAll((name, value) -> {
            if (value.startsWith(START)) return value;
            ProcessVariables.checkPlain(name, value);
            return START + Base64.getEncoder().encodeToString(storage.encrypt(value.getBytes(UTF_8)));
        });
        return all;
    }

    /** Keeps the plain values, and needs no storage for them. */
    static Map<String, String> decrypt(Map<String, String> variables, Supplier<RunStorage> storage) {
        var all = new TreeMap<>(variables);
        all.replaceAll((_, value) -> value.startsWith(START)
                ? new String(storage.get().decrypt(Base64.getDecoder().decode(value.substring(START.length()))), UTF_8)
                : value);
        return all;
    }
}
