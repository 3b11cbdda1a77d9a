package io.mobula.data.parquet;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A field of a Parquet file with the fields inside it. The root's children are the columns. */
record FieldTree(String name, boolean hasInt96, List<FieldTree> children) {
    /** The columns of {@code parquet_schema} that {@link #read} takes. */
    static final String COLUMNS = "name, type, coalesce(num_children, 0), \"precision\" > 38";

    /** Refuses the fields that DuckDB would change without a word. */
    static FieldTree read(Iterator<List<@Nullable Object>> rows, String file) {
        List<@Nullable Object> row = rows.next();
        String name = String.valueOf(row.get(0));
        if (Boolean.TRUE.equals(row.get(3)))
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "The column '" + name + "' of " + file + " has decimals of more than 38"
                            + " digits, which DuckDB would round. Write it with fewer digits, or as text.");
        var children = new ArrayList<FieldTree>();
        for (int left = Integer.parseInt(String.valueOf(row.get(2))); left > 0; left--) children.add(read(rows, file));
        requireDistinctNames(children, file);
        return new FieldTree(
                name, "INT96".equals(row.get(1)) || children.stream().anyMatch(FieldTree::hasInt96), children);
    }

    private static void requireDistinctNames(List<FieldTree> fields, String file) {
        try {
            var _ = new Schema(
                    fields.stream().map(field -> new Column(field.name, "")).toList());
        } catch (TableException twice) {
            List<String> names = fields.stream().map(FieldTree::name).toList();
            List<String> alike = names.stream()
                    .filter(name ->
                            names.stream().filter(name::equalsIgnoreCase).count() > 1)
                    .toList();
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "The file " + file + " has the columns '" + String.join("' and '", alike)
                            + "', but the names in a table must differ in more than case. Write the file with other names.",
                    twice);
        }
    }
}
