package io.mobula.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Finds paths that begin with {@code ~}. That is the folder in the variable {@code HOME}, as for shells and Python.
 * Earlier releases used the account's home instead, so a path that exists there stays in use. The Python package has
 * this rule too, in {@code _settings/folder.py}.
 *
 * @param ofAccount the folder that the system's list of users names; in containers, it often differs from {@code HOME}
 * @param ofVariable the folder in {@code HOME}; without that variable, the account's
 */
public record UserHome(Path ofAccount, Path ofVariable) {
    public static UserHome of(Map<String, String> environment) {
        Path ofAccount = Path.of(System.getProperty("user.home", "."));
        Path ofVariable = Path.of(environment.getOrDefault("HOME", ""));
        return new UserHome(ofAccount, ofVariable.isAbsolute() ? ofVariable : ofAccount);
    }

    /** The folder in {@code MOBULA_DIR}, or else the {@link #defaultMobulaFolder default}. */
    public static Path mobulaFolder(Map<String, String> environment) {
        return Optional.ofNullable(environment.get("MOBULA_DIR"))
                .filter(text -> !text.isEmpty())
                .map(Path::of)
                .orElseGet(() -> of(environment).defaultMobulaFolder());
    }

    public Path defaultMobulaFolder() {
        return resolve(".mobula");
    }

    /** A new path goes below the account's home if {@code HOME} cannot be written, as after {@code sudo -E -u}. */
    Path resolve(String relative) {
        Path earlier = ofAccount.resolve(relative);
        Path usual = ofVariable.resolve(relative);
        return !Files.exists(earlier) && (Files.exists(usual) || Files.isWritable(ofVariable)) ? usual : earlier;
    }
}
