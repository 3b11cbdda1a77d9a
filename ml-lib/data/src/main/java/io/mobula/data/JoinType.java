package io.mobula.data;

/** Says which rows without a partner a join keeps. They get nulls in the columns of the other table. */
public enum JoinType {
    /** None. */
    INNER,
    /** Those of the table on which {@code join} is called. */
    LEFT,
    /** Those of the table that is passed to {@code join}. */
    RIGHT,
    /** Those of both tables. */
    FULL
}
