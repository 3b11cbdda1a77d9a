package io.mobula.data;

import java.io.Serializable;

/**
 * A column of a table. Every column may hold nulls.
 *
 * @param type the type as DuckDB writes it, such as {@code BIGINT}, {@code VARCHAR} or {@code DECIMAL(9,2)}
 */
public record Column(String name, String type) implements Serializable {
    @Override
    public String toString() {
        return name + " " + type;
    }
}
