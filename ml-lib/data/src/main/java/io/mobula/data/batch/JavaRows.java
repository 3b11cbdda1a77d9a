package io.mobula.data.batch;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.JavaStream;
import io.mobula.data.arrow.QueryStream;
import io.mobula.data.sql.KnownAnswers;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the batches of Java code a relation of a session. */
final class JavaRows {
    private static final KnownAnswers<List<ArrowType>> ARROW_TYPES = new KnownAnswers<>();

    private JavaRows() {}

    /** Asks DuckDB how it takes these columns. Call it before the connection streams a result. */
    static List<ArrowType> arrowTypes(Session session, Schema schema, QueryStream.Types types) {
        String query = Sql.empty(schema);
        return ARROW_TYPES.get(session.zone() + " " + types + " " + query, () -> askForTypes(session, query, types));
    }

    private static List<ArrowType> askForTypes(Session session, String query, QueryStream.Types types) {
        try (var empty = new QueryStream(session.connection().createStatement(), query, 1, types)) {
            return empty.type().children();
        } catch (SQLException e) {
            throw session.failure(e);
        }
    }

    /** Returns the name of a view with columns {@code c0}, {@code c1} and so on, which one query can read once. */
    static String register(Session session, List<ArrowType> columns, JavaStream.Producer producer) {
        ArrowType type = ArrowType.struct(IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i).named("c" + i))
                .toList());
        var stream = new JavaStream(type, producer, failure -> session.callbackFailed(unchecked(failure)));
        session.closeLater(stream);
        String view = session.newName();
        try {
            stream.register(session.connection(), view);
        } catch (SQLException e) {
            throw session.failure(e);
        }
        return view;
    }

    private static RuntimeException unchecked(Throwable failure) {
        return failure instanceof RuntimeException same
                ? same
                : new TableException(
                        TableException.Code.TABLE_FUNCTION_FAILED,
                        "A function of the table has thrown " + failure,
                        failure);
    }

    /** Selects the view's columns at these positions, with the schema's names and types. Arrow lacks some, such as enums. */
    static String select(String view, Schema schema, IntUnaryOperator position) {
        return IntStream.range(0, schema.columns().size())
                .mapToObj(i -> "CAST(c" + position.applyAsInt(i) + " AS "
                        + schema.columns().get(i).type() + ") AS "
                        + Sql.name(schema.columns().get(i).name()))
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + view));
    }
}
