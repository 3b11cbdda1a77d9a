package io.mobula.data;

import io.mobula.api.spi.SimilarWord;
import java.io.Serializable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The columns of a table, in their order. As in SQL, names that differ only in the case of the letters A to Z are the
 * same name.
 */
public record Schema(List<Column> columns) implements Serializable {
    /** Failure: {@code TABLE_BAD_COLUMN} if two columns have the same name. */
    public Schema {
        columns = List.copyOf(columns);
        var seen = new HashSet<String>();
        for (Column column : columns) {
            if (!seen.add(folded(column.name()))) {
                throw new TableException(
                        TableException.Code.TABLE_BAD_COLUMN,
                        "The table would have two columns named '" + column.name() + "'. Rename or drop one of them.");
            }
        }
    }

    public List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    public Optional<Column> find(String name) {
        String folded = folded(name);
        return columns.stream()
                .filter(column -> folded(column.name()).equals(folded))
                .findFirst();
    }

    /** Failure: {@code TABLE_BAD_COLUMN} if there is no such column. */
    public Column column(String name) {
        return find(name)
                .orElseThrow(() -> new TableException(
                        TableException.Code.TABLE_BAD_COLUMN,
                        "The table has no column '" + name + "'. "
                                + SimilarWord.to(name, names())
                                        .map(similar -> "Did you mean '" + similar + "'? ")
                                        .orElse("")
                                + "Its columns are: " + String.join(", ", names()) + "."));
    }

    private static String folded(String name) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') letters[i] = Character.toLowerCase(letters[i]);
        }
        return new String(letters);
    }

    @Override
    public String toString() {
        return columns.stream().map(Column::toString).collect(Collectors.joining(", "));
    }
}
