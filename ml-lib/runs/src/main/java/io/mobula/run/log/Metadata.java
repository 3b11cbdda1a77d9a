package io.mobula.run.log;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.record.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The description, labels and owners of a workflow. They do not change what its runs do. */
public record Metadata(
        @Field(1) Optional<String> description,
        @Field(2) SortedMap<String, String> labels,
        @Field(3) List<String> owners) {
    private static final Pattern KEY = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._/-]{0,62}");
    private static final int MAX_DESCRIPTION_CHARS = 4_000;
    private static final int MAX_LINE_CHARS = 200;
    private static final int MAX_ENTRIES = 32;

    public static final Metadata NONE = new Metadata(Optional.empty(), new TreeMap<>(), List.of());

    public Metadata {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        owners = List.copyOf(owners);
    }

    public Metadata withDescription(String text) {
        if (text.isBlank() || text.length() > MAX_DESCRIPTION_CHARS)
            throw new IllegalArgumentException("A description needs 1 to " + MAX_DESCRIPTION_CHARS + " characters");
        return new Metadata(Optional.of(text.strip()), labels, owners);
    }

    public Metadata withLabel(String key, String value) {
        var all = new TreeMap<>(labels);
        all.put(checkKey(key), checkLine("The value of label " + key, value));
        if (all.size() > MAX_ENTRIES)
            throw new IllegalArgumentException("A workflow has at most " + MAX_ENTRIES + " labels");
        return new Metadata(description, all, owners);
    }

    public Metadata withOwners(List<String> names) {
        if (names.size() > MAX_ENTRIES)
            throw new IllegalArgumentException("A workflow has at most " + MAX_ENTRIES + " owners");
        return new Metadata(
                description,
                labels,
                names.stream().map(name -> checkLine("An owner", name)).toList());
    }

    /** Matches the workflows that have all these labels. Each is {@code key=value}, or a key alone for any value. */
    public static Predicate<Metadata> selector(List<String> terms) {
        Predicate<Metadata> all = _ -> true;
        for (String term : terms) {
            String[] parts = term.split("=", 2);
            String key = checkKey(parts[0]);
            all = all.and(
                    one -> parts.length == 1 ? one.labels.containsKey(key) : parts[1].equals(one.labels.get(key)));
        }
        return all;
    }

    /** For example {@code team=data, tier=1}. */
    public String labelText() {
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(", "));
    }

    /** One line for each difference. */
    public List<String> changesFrom(Metadata earlier) {
        var changes = new ArrayList<String>();
        if (!description.equals(earlier.description)) changes.add("~ the description");
        if (!labels.equals(earlier.labels)) changes.add("~ the labels: " + earlier.labels + " -> " + labels);
        if (!owners.equals(earlier.owners)) changes.add("~ the owners: " + earlier.owners + " -> " + owners);
        return changes;
    }

    /** Adds these texts to the input of a hash. The identity of a workflow's version depends on the exact bytes. */
    public void addTo(HashInput hash) {
        hash.optional(description, HashInput::text).map(labels, HashInput::text).list(owners, HashInput::text);
    }

    private static String checkKey(String key) {
        if (KEY.matcher(key).matches()) return key;
        throw new IllegalArgumentException(
                "'" + PrintableText.of(key)
                        + "' cannot be the key of a label: use up to 63 letters, digits, '.', '_', '/' and '-', and begin with a letter or a digit");
    }

    private static String checkLine(String subject, String text) {
        if (text.isBlank() || text.length() > MAX_LINE_CHARS || text.chars().anyMatch(Character::isISOControl))
            throw new IllegalArgumentException(subject + " must be one line of 1 to " + MAX_LINE_CHARS + " characters");
        return text;
    }
}
