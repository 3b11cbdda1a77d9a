package io.mobula.credential;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.system.ProcessVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The credential of a submitted job or of an executor's steps: a random key, and the path of a file that holds the project's
 * key, encrypted with that random key.
 * Only the job's account can read the file, and the node deletes it when the job ends. No node and no server
 * accepts the job's token itself, so it is useless to someone who reads it in a log (ADR 89).
 */
public final class JobToken {
    public static final String VARIABLE = ProcessVariables.JOB_TOKEN;

    /** The variable in which users pass a token. It takes precedence over {@link #VARIABLE}. */
    public static final String USER_VARIABLE = ProcessVariables.TOKEN;

    private static final String PREFIX = "mobula_job_";
    private static final Pattern FORM = Pattern.compile(PREFIX + "([0-9a-f]{64}):(.+)", Pattern.DOTALL);
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final String key;
    private final Path file;

    private JobToken(String key, Path file) {
        this.key = key;
        this.file = file;
    }

    /** Creates a token that works until the file is deleted. */
    public static JobToken issue(String credential, Path file) throws IOException {
        var token = new JobToken(randomKey(), file.toAbsolutePath());
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            Files.write(file, token.cipher(Cipher.ENCRYPT_MODE).doFinal(credential.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
        return token;
    }

    /** Loads the cipher, so that a spare executor does that before its job waits for it. */
    public static void prepare() {
        try {
            var _ = new JobToken(randomKey(), Path.of(""))
                    .cipher(Cipher.ENCRYPT_MODE)
                    .doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private static String randomKey() {
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** The token in these variables, which may be a job's or the cluster's; without one, that of this executor. */
    public static Optional<String> find(Map<String, String> environment) {
        return Stream.of(USER_VARIABLE, VARIABLE)
                .map(name -> environment.getOrDefault(name, ""))
                .filter(text -> !text.isBlank())
                .findFirst()
                .or(() -> Optional.ofNullable(System.getProperty(ProcessVariables.JOB_TOKEN_PROPERTY)));
    }

    /**
     * Exchanges a job's token for the credential in its file. Returns any other token unchanged.
     *
     * @throws ConnectionException if the job has ended, or runs on another machine or under another account
     */
    public static String redeem(String token) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()) return token;
        var own = new JobToken(parts.group(1), Path.of(parts.group(2)));
        try {
            return new String(own.cipher(Cipher.DECRYPT_MODE).doFinal(Files.readAllBytes(own.file)), UTF_8);
        } catch (IOException | GeneralSecurityException e) {
            throw new ConnectionException(
                    ErrorCode.TOKEN_REFUSED,
                    "The token of a submitted job is not valid here: it works only while its job runs, on that machine"
                            + " and under its account. Submit the program as a job of its own, or set"
                            + " MOBULA_TOKEN to a token from `mobula token create`",
                    e);
        }
    }

    /** The nonce is constant, because each key encrypts one text. */
    private Cipher cipher(int mode) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(HexFormat.of().parseHex(key), "AES"),
                new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        return cipher;
    }

    /** The secret part of {@link #text}. */
    public String key() {
        return key;
    }

    public String text() {
        return PREFIX + key + ":" + file;
    }
}
