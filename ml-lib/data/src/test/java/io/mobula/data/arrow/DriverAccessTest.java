package io.mobula.data.arrow;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import org.junit.jupiter.api.Test;

class DriverAccessTest {
    @Test
    void theDriverStillHasThePrivateMembersThatTablesUse() {
        assertDoesNotThrow(
                DriverAccess::members,
                "This version of duckdb_jdbc has changed them. Adapt DriverAccess to the driver's"
                        + " DuckDBResultSet.arrowExportStream and DuckDBConnection.registerArrowStream");
    }
}
