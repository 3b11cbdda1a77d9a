package io.mobula.data.operator;

import io.mobula.data.sql.Relation;

/** A step of an operator's own making: {@code SELECT columns FROM input clauses}. */
record Query(String columns, String clauses) implements SqlStep {
    @Override
    public String query(Relation input) {
        return "SELECT " + columns + input.from() + clauses;
    }

    @Override
    public String describe() {
        return "select " + columns + " " + clauses;
    }
}
