package io.mobula.node;

import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.config.MobulaConfig;
import io.mobula.config.TlsConfig;
import io.mobula.credential.JobToken;
import io.mobula.credential.TokenFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Keeps the cluster's token and the private keys on a node out of output, and out of the variables of executors. */
final class NodeCredentials {
    private NodeCredentials() {}

    /** Masks the private keys and the cluster's token in the output, failures and events of this process, if its account can read their files. */
    static void maskFiles(MobulaConfig config) {
        keys(config.tls()).forEach(SecretMask::addToProcess);
        config.cluster().tokenFile().ifPresent(file -> keyLines(file).forEach(line -> maskToken(line.strip())));
        var _ = SecretMask.NONE.and("loads the classes before a spare executor gets its token");
    }

    static void maskToken(String token) {
        if (token.length() >= TokenFilter.MIN_TOKEN_CHARS) SecretMask.addToProcess(token);
    }

    /** Gives the steps of this executor a token for the project's key, which works until the folder is deleted. */
    static void offerToSteps(String projectKey, Path folder) {
        try {
            JobToken token =
                    JobToken.issue(projectKey, Files.createDirectories(folder).resolve("credential"));
            maskToken(token.key());
            System.setProperty(ProcessVariables.JOB_TOKEN_PROPERTY, token.text());
        } catch (IOException e) {
            throw new UncheckedIOException("Could not write the job's credential into " + folder, e);
        }
    }

    static void withdrawFromSteps() {
        System.clearProperty(ProcessVariables.JOB_TOKEN_PROPERTY);
    }

    /** A mask for the credentials alone. */
    static SecretMask mask(String token, TlsConfig tls) {
        SecretMask mask = token.length() < TokenFilter.MIN_TOKEN_CHARS ? SecretMask.NONE : SecretMask.NONE.and(token);
        for (String text : keys(tls)) mask = mask.and(text);
        return mask;
    }

    private static List<String> keys(TlsConfig tls) {
        var texts = new ArrayList<String>();
        tls.files().ifPresent(files -> {
            texts.addAll(keyLines(files.key()));
            texts.addAll(keyLines(files.ca().resolveSibling("ca.key")));
        });
        texts.removeIf(text -> text.length() < TokenFilter.MIN_TOKEN_CHARS);
        return texts;
    }

    private static List<String> keyLines(Path pem) {
        try {
            return Files.readAllLines(pem).stream()
                    .filter(line -> !line.startsWith("-----"))
                    .toList();
        } catch (IOException unreadable) {
            return List.of(); // jobs have the same account, so they cannot print the file either
        }
    }

    /** Removes the variables of tokens, and copies of their values under other names. */
    static void removeFrom(Map<String, String> environment) {
        for (String name : List.of(JobToken.USER_VARIABLE, JobToken.VARIABLE)) {
            String token = environment.remove(name);
            if (token != null && token.length() >= TokenFilter.MIN_TOKEN_CHARS)
                environment.values().removeIf(value -> value.contains(token));
        }
    }
}
