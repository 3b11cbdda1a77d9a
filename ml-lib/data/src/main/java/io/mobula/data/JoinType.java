package io.mobula.data;

/** Says which rows without a partner a join keeps. They get nulls in the columns of the other table. */
public enum JoinType {
    /** Keeps no row without a partner. */
    INNER,
    /** Keeps all rows of the table on which {@code join} is called. */
    LEFT,
    /** Keeps all rows of the table that is passed to {@code join}. */
    RIGHT,
    /** Keeps all rows of both tables. */
    FULL
}
