package io.mobula.workflow.file.kind;

import io.mobula.api.spi.RetryAdvice;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The failure of a step {@code sql}. It has no cause, because other processes may lack the classes of the driver. */
final class SqlFailure extends SQLException implements RetryAdvice {
    private static final long serialVersionUID = 1L;

    /** The classes of SQLSTATE for a missing feature, wrong data, a constraint, the transaction's state, a login, and wrong SQL. */
    private static final Pattern LASTING = Pattern.compile("(0A|22|23|25|28|42)...");

    private final String reason;
    private final boolean retryMayHelp;

    private SqlFailure(String message, @Nullable String state, boolean retryMayHelp) {
        this(message, message, state, retryMayHelp);
    }

    private SqlFailure(String message, String reason, @Nullable String state, boolean retryMayHelp) {
        super(message, state);
        this.reason = reason;
        this.retryMayHelp = retryMayHelp;
    }

    static SqlFailure lasting(String message) {
        return new SqlFailure(message, null, false);
    }

    /** @param reason completes "because" */
    static SqlFailure refusal(String reason) {
        return new SqlFailure("Nothing was run, because " + reason, reason, null, false);
    }

    /** The reason of a {@link #refusal}, for the check of a file. For other failures it is the message. */
    String reason() {
        return reason;
    }

    /** @param action completes "Could not" */
    static SqlFailure of(String action, SQLException failure) {
        SQLException first = Objects.requireNonNullElse(failure.getNextException(), failure); // a batch wraps it
        String state = first.getSQLState();
        boolean isLasting = first instanceof SqlFailure own
                ? !own.retryMayHelp
                : state != null && LASTING.matcher(state).matches();
        return new SqlFailure(
                "Could not " + action + ": "
                        + String.valueOf(first.getMessage()).strip()
                        + (state == null ? "" : " (SQLSTATE " + state + ")"),
                state,
                !isLasting);
    }

    /** The same failure, after which a retry could change the data twice. */
    SqlFailure withEffects(String explanation) {
        return new SqlFailure(
                getMessage() + ". " + explanation + ": check the data before you retry the run", getSQLState(), false);
    }

    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
