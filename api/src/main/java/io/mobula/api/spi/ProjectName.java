package io.mobula.api.spi;

import java.io.Serializable;
import java.util.Map;
import java.util.Optional;

/**
 * The name of a project. It appears in URLs, labels of metrics and names of folders, so it has up to 40 lower-case ASCII
 * letters, digits, {@code -} and {@code _}, and begins with a letter or a digit.
 */
public record ProjectName(String text) implements Comparable<ProjectName>, Serializable {
    public static final int MAX_LENGTH = 40;

    /** The project of all work that names none. It always exists. */
    public static final ProjectName DEFAULT = new ProjectName("default");

    /** The environment variable that chooses the project of a program or a command. */
    public static final String VARIABLE = "MOBULA_PROJECT";

    /** @throws IllegalArgumentException with a message for users, if the text is no valid name */
    public ProjectName {
        if (!isValid(text)) throw new IllegalArgumentException(refusal(text));
    }

    public static boolean isValid(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH) return false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isLetterOrDigit = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
            if (!isLetterOrDigit && (i == 0 || (c != '-' && c != '_'))) return false;
        }
        return true;
    }

    private static String refusal(String text) {
        return "\"%s\" cannot be the name of a project. Use up to %d of a-z, 0-9, '-' and '_', and begin with a letter or a digit"
                .formatted(text.replaceAll("\\p{C}", "?"), MAX_LENGTH);
    }

    /** The project that {@link #VARIABLE} names; empty if the variable is missing or empty. */
    public static Optional<ProjectName> fromEnvironment(Map<String, String> environment) {
        String text = environment.getOrDefault(VARIABLE, "");
        if (text.isEmpty()) return Optional.empty();
        if (!isValid(text)) throw new IllegalArgumentException(VARIABLE + ": " + refusal(text));
        return Optional.of(new ProjectName(text));
    }

    /** Reads the field of a message or a file. An empty field means {@link #DEFAULT}. */
    public static ProjectName fromField(String field) {
        return field.isEmpty() ? DEFAULT : new ProjectName(field);
    }

    /** The reverse of {@link #fromField}. */
    public String toField() {
        return isDefault() ? "" : text;
    }

    /** The option for a command in a message, with a space before it; nothing for {@link #DEFAULT}. */
    public String asOption() {
        return isDefault() ? "" : " --project " + text;
    }

    public boolean isDefault() {
        return text.equals(DEFAULT.text);
    }

    /** Written out, because a record's generated method is slow in a new JVM. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ProjectName name && text.equals(name.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public int compareTo(ProjectName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
