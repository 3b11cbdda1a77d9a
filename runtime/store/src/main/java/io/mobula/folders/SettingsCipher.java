package io.mobula.folders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.error.ValueException;
import io.mobula.api.spi.JavaSettings;
import io.mobula.folders.proto.Welcome;
import java.util.Base64;
import java.util.function.UnaryOperator;

/** Encrypts the variables and properties of a program that a machine keeps, with the key of its project's secrets. */
public record SettingsCipher(UnaryOperator<byte[]> encryption, UnaryOperator<byte[]> decryption) {
    /** Begins an encrypted value. No variable and no command line can have this character. */
    private static final String MARK = "\0";

    Welcome encrypt(Welcome plain) {
        Welcome.Builder kept = plain.toBuilder();
        plain.getVariablesMap().forEach((name, value) -> kept.putVariables(name, encrypt(value)));
        plain.getSettingsMap().forEach((name, value) -> {
            if (plain.getIsJava() && !JavaSettings.DEFAULTS.contains(name)) kept.putSettings(name, encrypt(value));
        });
        return kept.build();
    }

    private String encrypt(String value) {
        return MARK + Base64.getEncoder().encodeToString(encryption.apply(value.getBytes(UTF_8)));
    }

    /** Throws {@link ValueException} without the key, as after a change of the token. */
    Welcome decrypt(Welcome kept) {
        Welcome.Builder plain = kept.toBuilder();
        kept.getVariablesMap().forEach((name, value) -> plain.putVariables(name, decrypt(value)));
        if (kept.getIsJava()) kept.getSettingsMap().forEach((name, value) -> plain.putSettings(name, decrypt(value)));
        return plain.build();
    }

    /** Without the key, the variables count as withheld, so only work that reads one fails. Properties have no such guard. */
    Welcome decryptOrWithhold(Welcome kept) {
        try {
            return decrypt(kept);
        } catch (ValueException unreadable) {
            Welcome.Builder rest = kept.toBuilder().setRemedyForVariables(unreadable.detail());
            Welcomes.withholdVariables(rest);
            return decrypt(rest.build());
        }
    }

    private String decrypt(String value) {
        if (!value.startsWith(MARK)) return value;
        return new String(decryption.apply(Base64.getDecoder().decode(value.substring(MARK.length()))), UTF_8);
    }
}
