package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_BAD_VALUE;
import static io.mobula.data.TableException.Code.TABLE_FUNCTION_FAILED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values on their way between SQL and Java. A literal of DuckDB says what each Java value means. */
class JavaValuesTest extends TableFixture {

    private static final String KEY = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";
    private static final LocalDateTime BEFORE_1970 = LocalDateTime.parse("1969-12-31T23:59:59");

    record Id(long id) {}

    private static final DataTable TWO = DataTable.of(List.of(new Id(1), new Id(2)));

    private record Value(String type, String literal, Object java) {}

    private static final List<Value> BOTH_WAYS = List.of(
            new Value("BOOLEAN", "false", false),
            new Value("TINYINT", "-128", Byte.MIN_VALUE),
            new Value("SMALLINT", "-32768", Short.MIN_VALUE),
            new Value("INTEGER", "-2147483648", Integer.MIN_VALUE),
            new Value("BIGINT", "9223372036854775807", Long.MAX_VALUE),
            new Value("HUGEINT", "-18446744073709551617", new BigInteger("-18446744073709551617")),
            new Value("HUGEINT", "9223372036854775808", BigInteger.TWO.pow(63)),
            new Value("FLOAT", "'-inf'", Float.NEGATIVE_INFINITY),
            new Value("DOUBLE", "'nan'", Double.NaN),
            new Value("DECIMAL(4,1)", "-999.9", new BigDecimal("-999.9")),
            new Value("DECIMAL(2,2)", "0", new BigDecimal("0.00")),
            new Value(
                    "DECIMAL(38,10)",
                    "'-" + "9".repeat(28) + ".0000000001'",
                    new BigDecimal("-" + "9".repeat(28) + ".0000000001")),
            new Value("VARCHAR", "'ü😀' || chr(0)", "ü😀\0"),
            new Value("UUID", "'" + KEY + "'", UUID.fromString(KEY)),
            new Value("DATE", "'0001-01-01'", LocalDate.of(1, 1, 1)),
            new Value("DATE", "'infinity'", LocalDate.MAX),
            new Value("DATE", "'-infinity'", LocalDate.MIN),
            new Value("TIME", "'23:59:59.999999'", LocalTime.parse("23:59:59.999999")),
            new Value("TIMESTAMP_S", "'1969-12-31 23:59:59'", BEFORE_1970),
            new Value("TIMESTAMP_MS", "'1969-12-31 23:59:59.001'", BEFORE_1970.withNano(1_000_000)),
            new Value("TIMESTAMP", "'1969-12-31 23:59:59.000001'", BEFORE_1970.withNano(1_000)),
            new Value("TIMESTAMP_NS", "'1969-12-31 23:59:59.000000001'", BEFORE_1970.withNano(1)),
            new Value("TIMESTAMP", "'infinity'", LocalDateTime.MAX),
            new Value("TIMESTAMP", "'-infinity'", LocalDateTime.MIN),
            new Value("TIMESTAMPTZ", "'1970-01-01 02:00:00+02'", Instant.EPOCH),
            new Value("TIMESTAMPTZ", "'infinity'", Instant.MAX),
            new Value("TIMESTAMPTZ", "'-infinity'", Instant.MIN),
            new Value(
                    "INTERVAL", "'-2 days -1 microsecond'", Duration.ofDays(-2).minusNanos(1_000)),
            new Value("INTEGER[]", "[1, NULL]", Arrays.asList(1, null)),
            new Value("BOOLEAN[]", "[true, false]", List.of(true, false)),
            new Value("VARCHAR[][]", "[[], ['a']]", List.of(List.of(), List.of("a"))),
            new Value("DOUBLE[]", "[]", List.of()),
            new Value("FLOAT[2]", "[0.5, 2]", List.of(0.5f, 2f)),
            new Value("BOOLEAN[1]", "[true]", List.of(true)),
            new Value("MAP(INTEGER, VARCHAR[])", "MAP {1: ['a']}", Map.of(1, List.of("a"))),
            new Value(
                    "STRUCT(a DATE, b STRUCT(c BIGINT))",
                    "{a: '1970-01-01', b: {c: 1}}",
                    Map.of("a", LocalDate.EPOCH, "b", Map.of("c", 1L))));

    private static final List<Value> ONLY_READ = List.of(
            new Value("UTINYINT", "255", (short) 255),
            new Value("USMALLINT", "65535", 65_535),
            new Value("UINTEGER", "4294967295", 4_294_967_295L),
            new Value("UBIGINT", "18446744073709551615", new BigInteger("18446744073709551615")),
            new Value("UHUGEINT", "'" + BigInteger.TWO.pow(127) + "'", BigInteger.TWO.pow(127)),
            new Value("ENUM('low', 'high')", "'high'", "high"),
            new Value("INTERVAL", "'14 months 3 days'", Period.of(1, 2, 3)),
            new Value("JSON", "'[1]'", "[1]"));

    private static final List<Value> ONLY_WRITTEN = List.of(
            new Value("BIGINT", "7", 7),
            new Value("DECIMAL(9,2)", "19.99", 19.99),
            new Value("VARCHAR", "'DAYS'", TimeUnit.DAYS),
            new Value("BLOB", "unhex('00ff')", new byte[] {0, -1}),
            new Value("DOUBLE[]", "[1, 2]", new int[] {1, 2}),
            new Value("STRUCT(id INTEGER)", "{id: 7}", new Id(7)));

    private static String cast(Value value) {
        return "CAST(" + value.literal() + " AS " + value.type() + ")";
    }

    private static Schema column(String type) {
        return new Schema(List.of(new Column("v", type)));
    }

    @Test
    void eachTypeOfSqlArrivesAsItsJavaValueOrAsNull() {
        var values = new ArrayList<>(BOTH_WAYS);
        values.addAll(ONLY_READ);
        // DuckDB has no CASE for arrays of a fixed size, so a list of two is indexed.
        String struct = IntStream.range(0, values.size())
                .mapToObj(i -> "c" + i + ": [NULL, " + cast(values.get(i)) + "][id]")
                .collect(Collectors.joining(", ", "{", "}"));

        List<Row> rows = TWO.withColumn("s", struct).toList(mobula, Row.class);

        for (int i = 0; i < values.size(); i++) {
            assertNull(((Map<?, ?>) rows.getFirst().get("s")).get("c" + i), cast(values.get(i)));
            assertEquals(values.get(i).java(), ((Map<?, ?>) rows.getLast().get("s")).get("c" + i), cast(values.get(i)));
        }
    }

    @Test
    void eachJavaValueArrivesAsItsLiteralOrAsNull() {
        var values = new ArrayList<>(BOTH_WAYS);
        values.addAll(ONLY_WRITTEN);
        var columns = new ArrayList<Column>();
        var nulls = new HashMap<String, Object>();
        var filled = new HashMap<String, Object>();
        for (Value value : values) {
            String name = "c" + columns.size();
            columns.add(new Column(name, value.type()));
            nulls.put(name, null);
            filled.put(name, value.java());
        }
        String texts =
                columns.stream().map(column -> column.name() + "::VARCHAR").collect(Collectors.joining(", ", "[", "]"));

        List<String[]> rows = DataTable.of(new Schema(columns), List.of(nulls, filled))
                .withColumn("texts", texts)
                .select("texts")
                .toList(mobula, String[].class);

        String literals =
                values.stream().map(value -> cast(value) + "::VARCHAR").collect(Collectors.joining(", "));
        assertArrayEquals(new String[values.size()], rows.getFirst());
        assertEquals(query("SELECT " + literals).getFirst(), Arrays.asList(rows.getLast()));
    }

    static List<Arguments> unfitValues() {
        return List.of(
                arguments("INTEGER", 1L << 31, "does not fit int"),
                arguments("HUGEINT", BigInteger.TWO.pow(127), "more than 128 bits"),
                arguments("DECIMAL(4,2)", new BigDecimal("0.005"), "does not fit DECIMAL(4,2)"),
                arguments("DECIMAL(4,2)", new BigDecimal("100"), "does not fit DECIMAL(4,2)"),
                arguments("VARCHAR", "😀".substring(0, 1), "half of a surrogate pair"),
                arguments("DATE", LocalDate.MAX.minusDays(1), "outside the range"),
                arguments("TIME", LocalTime.ofNanoOfDay(1), "finer than the column"),
                arguments("TIMESTAMP_S", BEFORE_1970.withNano(1_000_000), "finer than the column"),
                arguments("TIMESTAMP_NS", BEFORE_1970.withYear(2300), "outside the range"),
                arguments("TIMESTAMPTZ", BEFORE_1970, "AT TIME ZONE"),
                arguments("INTERVAL", Duration.ofNanos(1), "finer than the column"),
                arguments("INTERVAL", Duration.ofDays(1L << 31), "outside the range"),
                arguments("FLOAT[2]", List.of(1f), "has 1 elements. It needs exactly 2"),
                arguments("INTEGER[]", 1, "neither a List nor an array"),
                arguments("MAP(VARCHAR, INTEGER)", List.of(), "is not a Map"),
                arguments("MAP(VARCHAR, INTEGER)", Collections.singletonMap(null, 1), "the key null"),
                arguments("STRUCT(a INTEGER)", 1, "neither a record nor a Map"),
                arguments("STRUCT(a INTEGER)", Map.of("b", 1), "needs exactly [a]"),
                arguments("STRUCT(a INTEGER)", Map.of("a", 1, "b", 1), "needs exactly [a]"),
                arguments("STRUCT(a INTEGER)", Map.of("a", 0.5), "in its field a"),
                arguments("UBIGINT", 1, "Java cannot write its SQL type"),
                arguments("ENUM('a')", "a", "Java cannot write its SQL type"),
                arguments("BIT", new byte[1], "Java cannot write its SQL type"));
    }

    @ParameterizedTest
    @MethodSource("unfitValues")
    void aValueThatItsColumnWouldChangeStopsTheAction(String type, Object value, String cause) {
        DataTable table = DataTable.of(column(type), List.of(Map.of("v", value)));

        assertFails(TABLE_BAD_VALUE, () -> table.toList(mobula, Row.class), "the column 'v'", cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TIME '24:00:00'",
                "INTERVAL '1 month 1 hour'",
                "TIMETZ '01:00:00+02'",
                "'101'::BIT",
                "union_value(n := 1)"
            })
    void aValueWithoutAJavaTypeIsNotReadAsAnother(String literal) {
        assertFails(TABLE_BAD_VALUE, () -> TWO.withColumn("v", literal).toList(mobula, Row.class), "'v'", "VARCHAR");
    }

    @Test
    void listsAndArraysOfDifferentKindsFillOneColumn() {
        List<Object> lists = List.of(new int[] {1}, new long[0], List.of(2L, 3), new short[] {4});

        DataTable table = DataTable.of(
                column("BIGINT[]"),
                lists.stream().map(list -> Map.of("v", list)).toList());

        assertEquals(
                "[[[1]], [[]], [[2, 3]], [[4]]]",
                query("SELECT v::VARCHAR " + written(table)).toString());
    }

    @SuppressWarnings("ArrayRecordComponent") // only its columns are compared
    record Kinds(
            byte tiny,
            Short small,
            char letter,
            BigInteger large,
            BigDecimal plain,
            @Decimal(precision = 5, scale = 1) Map<String, BigDecimal> prices,
            byte[] bytes,
            double[][] matrix,
            LocalTime time,
            LocalDateTime local,
            List<Id> ids) {}

    @Test
    void componentsBecomeTheColumnsThatTheManualLists() {
        DataTable empty = DataTable.of(Kinds.class, List.of());

        assertEquals(
                "tiny TINYINT, small SMALLINT, letter VARCHAR, large DECIMAL(38,0), plain DECIMAL(38,9),"
                        + " prices MAP(VARCHAR, DECIMAL(5,1)), bytes BLOB, matrix DOUBLE[][], time TIME,"
                        + " local TIMESTAMP, ids STRUCT(id BIGINT)[]",
                empty.schema(mobula).toString());
        assertEquals(0, empty.count(mobula));
        assertEquals(List.of(), empty.toList(mobula, Kinds.class));
    }

    record Nothing() {}

    record Tree(List<Tree> children) {}

    record Maybe(Optional<String> text) {}

    record Anything(Object value) {}

    record Price(@Decimal(precision = 5, scale = 2) double amount) {}

    @Test
    void aRecordWithoutColumnsForItsComponentsIsRefusedAtOnce() {
        Map<Class<? extends Record>, String> causes = Map.of(
                Nothing.class, "at least one component",
                Tree.class, "Tree contains itself",
                Maybe.class, "cannot have the type java.util.Optional",
                Anything.class, "No SQL type stands for Object in Anything",
                Price.class, "@Decimal is for BigDecimal");

        causes.forEach((type, cause) -> {
            var refusal = assertThrows(IllegalArgumentException.class, () -> DataTable.of(type, List.of()));
            assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::toString);
        });
    }

    @Test
    void blobsKeepTheirBytesAndRowsWithEqualBlobsAreEqual() {
        DataTable blobs = TWO.withColumn("b", "unhex(repeat('ff', id))");
        Row expected = Row.of(Map.of("id", 2L, "b", new byte[] {-1, -1}));

        List<Row> rows = blobs.toList(mobula, Row.class);

        assertEquals(expected, rows.getLast());
        assertEquals(expected.hashCode(), rows.getLast().hashCode());
        assertNotEquals(expected, rows.getFirst());
        assertNotEquals(Row.of(Map.of("id", 2L)), expected);
        assertEquals(List.of(expected), blobs.where("id = 2").toList(mobula, Row.class));
    }

    @Test
    void aRowFindsItsColumnsInAnyCaseAndGivesNoNullAsText() {
        Row row = Row.of(Collections.singletonMap("Note", null));

        assertTrue(row.isNull("note"));
        assertFails(TABLE_BAD_VALUE, () -> row.getString("NOTE"), "Ask isNull first");
        assertFails(TABLE_BAD_COLUMN, () -> row.get("notes"), "Did you mean 'Note'?");
    }

    record Renamed(String id, boolean odd) {}

    @Test
    void aNewColumnReplacesTheOneOfItsNameInItsPlace() {
        DataTable table = TWO.withColumn("last", "'z'")
                .withColumns(Id.class, Renamed.class, row -> new Renamed("#" + row.id(), row.id() % 2 == 1))
                .withColumn("last", Row.class, String.class, row -> row.getBoolean("odd") ? null : "even");

        assertEquals(
                "[{id=#1, last=null, odd=true}, {id=#2, last=even, odd=false}]",
                table.toList(mobula, Row.class).toString());
    }

    @Test
    void aFunctionMayReturnMapsWithExactlyTheNamesOfItsSchema() {
        Schema out = column("DOUBLE");

        assertEquals(
                List.of(0.5, 1.0),
                TWO.map(long.class, out, id -> Map.of("v", id / 2.0)).toList(mobula, double.class));
        assertFails(
                TABLE_BAD_VALUE,
                () -> TWO.map(long.class, out, id -> Map.of("w", id)).count(mobula),
                "needs exactly [v]");
    }

    @Test
    @SuppressWarnings("NullAway") // the mistakes of a user
    void aFunctionThatReturnsNoValidRowStopsTheAction() {
        Actors<Object> one = Actors.of(Object::new).upTo(1);
        Map<String, DataTable> tables = Map.of(
                "A row is null", TWO.map(Id.class, Id.class, _ -> null),
                "Return an empty list", TWO.flatMap(Id.class, Id.class, _ -> null),
                "A filter has returned null", TWO.filter(Id.class, _ -> null),
                "more results", TWO.withColumns(Id.class, Id.class, one, (_, _) -> Collections.nCopies(3, new Id(0))),
                "Kinds.plain (BigDecimal)",
                        TWO.map(
                                Id.class,
                                Kinds.class,
                                _ -> new Kinds(
                                        (byte) 0,
                                        null,
                                        'a',
                                        null,
                                        new BigDecimal("1e-10"),
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null)));

        tables.forEach((cause, table) -> assertFails(TABLE_BAD_VALUE, () -> table.count(mobula), cause));
        assertFails(TABLE_BAD_COLUMN, () -> TWO.withColumn("b", "1").toList(mobula, Long.class), "select one column");
    }

    @Test
    void aCheckedExceptionOfAFunctionIsTheCause() {
        DataTable table = TWO.filter(Id.class, _ -> {
            throw new IOException("no weights");
        });

        TableException failure = assertFails(TABLE_FUNCTION_FAILED, () -> table.count(mobula), "no weights");
        assertTrue(failure.cause(IOException.class).isPresent());
    }

    @Test
    void aColumnOfOnlyNullsAndAMapOfBooleansAreRead() {
        DataTable table = TWO.withColumn("v", "NULL").withColumn("m", "MAP {id = 1: id = 2}");

        assertEquals(
                "[{id=1, v=null, m={true=false}}, {id=2, v=null, m={false=true}}]",
                table.toList(mobula, Row.class).toString());
    }

    record Text(String text) {}

    @Test
    void resultsAbove64MebibytesAreDividedAndStayWithTheirRows() {
        DataTable table = TWO.withColumns(
                        Id.class, Text.class, row -> new Text("x".repeat(row.id() == 1 ? 64 << 20 : 5)))
                .withColumn("text", "strlen(text)");

        assertEquals("[[1, 67108864], [2, 5]]", writtenRows(table).toString());
    }
}
