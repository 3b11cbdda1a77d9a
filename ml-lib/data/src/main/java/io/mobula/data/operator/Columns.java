package io.mobula.data.operator;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.data.sql.Types;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The steps that choose, rename and convert columns. */
public final class Columns {
    private Columns() {}

    /** A step whose output has one row for each row of its input, and columns that need no query to be known. */
    public interface Projection extends SqlStep {
        Schema output(Schema input);

        @Override
        default Schema schema(Session session, Schema input) {
            Schema output = output(input);
            if (!output.columns().isEmpty()) return output;
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "The operator '" + describe() + "' leaves no column. Keep one.");
        }

        @Override
        default String query(Relation input) {
            return "SELECT " + Types.conform(input.schema(), output(input.schema())) + input.from();
        }

        @Override
        default boolean keepsRows() {
            return true;
        }
    }

    public record Select(List<String> names) implements Projection {
        @Override
        public Schema output(Schema input) {
            return new Schema(names.stream().map(input::column).toList());
        }

        @Override
        public String describe() {
            return "select " + String.join(", ", names);
        }
    }

    public record Drop(List<String> names) implements Projection {
        @Override
        public Schema output(Schema input) {
            List<Column> dropped = names.stream().map(input::column).toList();
            return new Schema(input.columns().stream()
                    .filter(column -> !dropped.contains(column))
                    .toList());
        }

        @Override
        public String describe() {
            return "drop " + String.join(", ", names);
        }
    }

    public record Rename(String from, String to) implements Projection {
        @Override
        public Schema output(Schema input) {
            Column renamed = input.column(from);
            return new Schema(input.columns().stream()
                    .map(column -> column.equals(renamed) ? new Column(to, column.type()) : column)
                    .toList());
        }

        @Override
        public String query(Relation input) {
            List<String> before = input.schema().names();
            List<String> after = output(input.schema()).names();
            return IntStream.range(0, before.size())
                    .mapToObj(i -> Sql.name(before.get(i)) + " AS " + Sql.name(after.get(i)))
                    .collect(Collectors.joining(", ", "SELECT ", input.from()));
        }

        @Override
        public String describe() {
            return "rename " + from + " to " + to;
        }
    }

    /** Gives the rows these columns and types, without changing a value. */
    record Conform(Schema target) implements Projection {
        @Override
        public Schema output(Schema input) {
            return target;
        }

        @Override
        public String describe() {
            return "convert to " + target;
        }
    }
}
