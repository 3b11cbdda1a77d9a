package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CSV files as people save them give the same table as a clean one. */
class SpellingsTest extends FormatFixture {
    private void assertClean(String text) {
        DataTable table = DataTable.csv(save("in.csv", text));
        assertEquals(
                "town VARCHAR, amount DOUBLE, day DATE", table.schema(mobula).toString());
        assertEquals("[[Ulm, 1.5, 2024-01-31], [Hof, 2.25, 2024-02-01]]", text(table));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2024/01/31|2024/02/01",
                "1/31/2024|2/1/2024",
                "31/01/2024|01/02/2024",
                "31 Jan 2024|1 Feb 2024",
                "\"January 31, 2024\"|\"February 1, 2024\""
            })
    void otherSpellingsOfDates(String dates) {
        List<String> days = List.of(dates.split("\\|"));
        assertClean("town,amount,day\nUlm,1.5," + days.getFirst() + "\nHof,2.25," + days.getLast() + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\ntown,amount,day\n\nUlm,1.5,2024-01-31\n,,\nHof,2.25,2024-02-01\n,,\n\n",
                "Sales\ntown,amount,day\nUlm,1.5,2024-01-31\nHof,2.25,2024-02-01\n",
                "\uFEFFSales;;\r\n;;\r\ntown;amount;day\r\nUlm;1,5;31.01.2024\r\n;;\r\nHof;2,25;01.02.2024\r\n;;\r\nTotal;3,75;\r\n"
            })
    void emptyRowsTitlesAndTotals(String text) {
        assertClean(text);
    }
}
