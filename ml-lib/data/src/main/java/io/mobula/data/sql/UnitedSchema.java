package io.mobula.data.sql;

import io.mobula.data.Column;
import io.mobula.data.IfColumnsDiffer;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import java.util.ArrayList;
import java.util.Optional;

/** Finds the schema of several files or tables that are read as one. Columns are matched by name. */
public final class UnitedSchema {
    private final Session session;
    private final IfColumnsDiffer rule;
    private final String first;
    private Schema schema;

    /** @param first names the input that has this schema, for messages */
    public UnitedSchema(Session session, IfColumnsDiffer rule, String first, Schema schema) {
        this.session = session;
        this.rule = rule;
        this.first = first;
        this.schema = schema;
    }

    public Schema schema() {
        return schema;
    }

    public void add(String input, Schema other) {
        if (other.equals(schema)) return;
        var columns = new ArrayList<Column>();
        for (Column column : schema.columns()) {
            Optional<Column> match = other.find(column.name());
            if (match.isEmpty()) allow(input, "lacks the column '" + column.name() + "'");
            columns.add(match.map(found -> unite(input, column, found.type())).orElse(column));
        }
        for (Column column : other.columns()) {
            if (schema.find(column.name()).isPresent()) continue;
            allow(input, "has the further column '" + column.name() + "'");
            columns.add(column);
        }
        schema = new Schema(columns);
    }

    private Column unite(String input, Column column, String type) {
        if (type.equals(column.type())) return column;
        String difference = "has the column '" + column.name() + "' as " + type + " instead of " + column.type();
        String common = Types.common(session, column.type(), type)
                .orElseThrow(() ->
                        differ(input, difference, "Read them as separate tables, cast the column, and use union."));
        if (!type.equals(Types.NULL) && !column.type().equals(Types.NULL)) allow(input, difference);
        return new Column(column.name(), common);
    }

    private void allow(String input, String difference) {
        if (rule == IfColumnsDiffer.FAIL) {
            throw differ(input, difference, "Pass IfColumnsDiffer.UNITE to get all columns, each with the wider type.");
        }
    }

    private TableException differ(String input, String difference, String remedy) {
        return new TableException(
                TableException.Code.TABLE_SCHEMAS_DIFFER,
                "Unlike " + first + ", " + input + " " + difference + ". " + remedy);
    }
}
