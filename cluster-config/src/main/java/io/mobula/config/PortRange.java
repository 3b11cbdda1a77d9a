package io.mobula.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ports from {@code first} to {@code last}, inclusive. */
public record PortRange(int first, int last) {
    /** Lets the operating system choose a free port. */
    public static final PortRange ANY = new PortRange(0, 0);

    /** The default between machines. It is below the ports that operating systems use for outgoing connections. */
    static final PortRange DEFAULT = new PortRange(17_400, 17_999);

    private static final Pattern FORMAT = Pattern.compile("([0-9]{1,5}) *- *([0-9]{1,5})");
    private static final int LOWEST = 1024;
    private static final int HIGHEST = 65_535;

    /** Parses {@code 17400-17999}; empty if the text is not a range of ports that every user may open. */
    static Optional<PortRange> parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) return Optional.empty();
        int first = Integer.parseInt(parts.group(1));
        int last = Integer.parseInt(parts.group(2));
        return LOWEST <= first && first <= last && last <= HIGHEST
                ? Optional.of(new PortRange(first, last))
                : Optional.empty();
    }
}
