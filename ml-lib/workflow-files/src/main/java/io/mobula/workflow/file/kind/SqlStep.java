package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.BOOLEAN;
import static io.mobula.workflow.file.StepSetting.Type.CODE;
import static io.mobula.workflow.file.StepSetting.Type.INTEGER;
import static io.mobula.workflow.file.StepSetting.Type.LIST;
import static io.mobula.workflow.file.StepSetting.Type.OBJECT;
import static io.mobula.workflow.file.StepSetting.Type.SECRET;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.StepValues;
import io.mobula.workflow.spi.jdbc.SqlDialect;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The step {@code sql}, which runs statements on a database through JDBC. */
public final class SqlStep implements StepKind {
    private static final int DEFAULT_MAX_ROWS = 10_000;
    private static final int MAX_ROWS = 1_000_000;

    @Override
    public StepSetting schema() {
        return StepSetting.group(
                "sql",
                "Runs statements on a database. The result has the rows and the count of the last one.",
                StepSetting.group(
                                "database",
                                "Its JDBC driver must be on the class-path.",
                                StepSetting.of("url", TEXT, "A JDBC URL without a password.")
                                        .optional(),
                                StepSetting.of("url-in-secret", SECRET, "The secret with the URL.")
                                        .optional(),
                                StepSetting.of("user", TEXT, "The user's name.").optional(),
                                StepSetting.of("password", SECRET, "The secret with the password.")
                                        .optional())
                        .fixed(),
                StepSetting.of("run", CODE, "The statements, with parameters such as :day."),
                StepSetting.of("with", OBJECT, "The values of the parameters.").optional(),
                StepSetting.of(
                                "batch",
                                LIST,
                                "Objects with further parameters. A statement that needs them runs for each.")
                        .optional(),
                StepSetting.of("transaction", BOOLEAN, "false commits each statement by itself.")
                        .optional(),
                StepSetting.of("max-rows", INTEGER, "A query with more rows fails. Default: 10000.")
                        .optional());
    }

    @Override
    public List<String> resultFields() {
        return List.of("rows", "count");
    }

    @Override
    public void check(StepValues values) {
        SqlDatabase.check(values.group("database"));
        List<SqlText> statements = statements(values);
        if (statements.isEmpty()
                || statements.stream().anyMatch(text -> text.text().isBlank()))
            throw new IllegalArgumentException("\"run\" needs statements that are not empty");
        SqlTransactions.check(
                statements.stream().flatMap(text -> text.statements().stream()).toList(), isTransaction(values));
        checkPlan(statements, values);
        var open = new TreeSet<String>();
        statements.forEach(text -> open.addAll(text.names()));
        for (String name : parameterNames(values))
            if (!open.remove(name))
                throw new IllegalArgumentException("no statement has the parameter " + quote(":" + name)
                        + " outside quotation marks. Use it, or remove it from \"with\"");
        if (!open.isEmpty() && !values.has("batch"))
            throw new IllegalArgumentException("the parameter :" + open.first() + " has no value. Add it to \"with\"");
        if (open.isEmpty() && values.has("batch"))
            throw new IllegalArgumentException(
                    "no statement has a parameter from \"batch\". Use one, or remove \"batch\"");
        var _ = maxRows(values);
    }

    @Override
    public Object run(StepValues values) throws SQLException, InterruptedException {
        var parameters = new HashMap<String, @Nullable Object>();
        for (String name : parameterNames(values))
            parameters.put(name, values.group("with").value(name));
        var work = new SqlSession.Work(
                statements(values), parameters, batch(values), isTransaction(values), maxRows(values));
        SqlDatabase database = SqlDatabase.of(values.group("database"));
        database.refuseNewFileOnNode();
        return new SqlSession(database, work).run();
    }

    /** With a URL from a secret, only the run can do this. */
    private static void checkPlan(List<SqlText> statements, StepValues values) {
        StepValues database = values.group("database");
        Optional<SqlDialect> dialect = database.has("url") ? SqlDialect.ofUrl(database.text("url")) : Optional.empty();
        if (dialect.isEmpty()) return;
        // Without a batch, a parameter that "with" lacks is another mistake.
        List<String> common = values.has("batch")
                ? parameterNames(values)
                : statements.stream().flatMap(text -> text.names().stream()).toList();
        try {
            var _ = SqlPlan.of(statements, Set.copyOf(common), isTransaction(values), dialect.get());
        } catch (SqlFailure refusal) {
            throw new IllegalArgumentException(refusal.reason(), refusal);
        }
    }

    private static List<SqlText> statements(StepValues values) {
        return values.texts("run").stream().map(SqlText::parse).toList();
    }

    private static boolean isTransaction(StepValues values) {
        return !values.has("transaction") || values.flag("transaction");
    }

    private static List<String> parameterNames(StepValues values) {
        return values.has("with") ? values.group("with").keys() : List.of();
    }

    private static List<Map<?, ?>> batch(StepValues values) {
        if (!values.has("batch")) return List.of();
        if (values.value("batch") instanceof List<?> items && items.stream().allMatch(Map.class::isInstance))
            return items.stream().<Map<?, ?>>map(item -> (Map<?, ?>) item).toList();
        throw new IllegalArgumentException("\"batch\" must be a list of objects, with a field for each parameter");
    }

    private static int maxRows(StepValues values) {
        long count = values.has("max-rows") ? values.integer("max-rows") : DEFAULT_MAX_ROWS;
        if (count < 0 || count > MAX_ROWS)
            throw new IllegalArgumentException("\"max-rows\" must be from 0 to " + MAX_ROWS);
        return (int) count;
    }
}
