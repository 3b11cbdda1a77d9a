package io.mobula.run.asset;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.SecretMask;

/** The limits on the texts that users give for assets. Methods throw {@link IllegalArgumentException} for a wrong text. */
public final class AssetTexts {
    private static final int MOST_NAME_CHARS = 200;
    private static final int MOST_NOTE_CHARS = 500;

    private AssetTexts() {}

    /**
     * Returns the text if it can be a name or a version.
     *
     * @param what for example "the name of an asset"
     */
    @CanIgnoreReturnValue
    public static String checkName(String what, String text) {
        String printable = PrintableText.of(text.substring(0, Math.min(text.length(), MOST_NAME_CHARS)));
        if (text.isEmpty() || !printable.equals(text) || !text.equals(text.strip()))
            throw new IllegalArgumentException(
                    "'%s' cannot be %s: use 1 to %d printable characters, without spaces at the ends"
                            .formatted(printable, what, MOST_NAME_CHARS));
        return text;
    }

    @CanIgnoreReturnValue
    public static String checkAsset(String name) {
        checkName("the name of an asset", name);
        if (name.startsWith("-"))
            throw new IllegalArgumentException(
                    "'" + name + "' cannot be the name of an asset: it must not begin with '-'");
        return name;
    }

    /** A key is used in paths and is a word of commands, so it must not lead out of a folder or look like an option. */
    @CanIgnoreReturnValue
    public static String checkKey(String key) {
        checkName("the name of a partition", key);
        if (key.startsWith("-") || key.equals(".") || key.equals("..") || key.contains("/") || key.contains("\\"))
            throw new IllegalArgumentException("'" + key
                    + "' cannot be the name of a partition: it must not be . or .., begin with '-', or have a slash");
        return key;
    }

    /** A message or a value of metadata as it is stored: without secrets, and cut if it is long. */
    public static String note(String text) {
        String masked = SecretMask.ofProcess().apply(text);
        if (masked.codePointCount(0, masked.length()) <= MOST_NOTE_CHARS) return masked;
        return masked.substring(0, masked.offsetByCodePoints(0, MOST_NOTE_CHARS - 1)) + "…";
    }
}
