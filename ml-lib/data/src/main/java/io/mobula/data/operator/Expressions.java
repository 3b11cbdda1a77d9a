package io.mobula.data.operator;

import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Sql;

/** The steps that compute a user's SQL expressions for each row. */
public final class Expressions {
    private Expressions() {}

    public record Where(String condition) implements SqlStep {
        @Override
        public String query(Relation input) {
            return "SELECT *" + input.from() + "WHERE (" + condition + "\n)";
        }

        @Override
        public String describe() {
            return "where " + condition;
        }
    }

    public record WithColumn(String name, String expression) implements SqlStep {
        @Override
        public String query(Relation input) {
            String column = "(" + expression + "\n) AS " + Sql.name(name);
            return (input.schema().find(name).isPresent() ? "SELECT * REPLACE (" + column + ")" : "SELECT *, " + column)
                    + input.from();
        }

        @Override
        public String describe() {
            return "column " + name + " = " + expression;
        }
    }
}
