package io.mobula.secret;

import io.mobula.api.Secret;
import io.mobula.api.spi.SecretMask;

/** A secret that this process has read, and masks from now on. Not a record, so that libraries for JSON or logging find no property with the value. */
final class DecryptedSecret implements Secret {
    private final String name;
    private final transient String value;

    DecryptedSecret(String name, String value) {
        this.name = name;
        this.value = value;
        SecretMask.addToProcess(value);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String reveal() {
        return value;
    }

    @Override
    public String toString() {
        return "secret " + name;
    }
}
