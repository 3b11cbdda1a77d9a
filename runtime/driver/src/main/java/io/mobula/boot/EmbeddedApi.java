package io.mobula.boot;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.session.JobRuntime;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;

/** Starts the {@link EmbeddedServer} if a system property or the environment asks for it. */
final class EmbeddedApi {
    private static final String PROPERTY = "mobula.dashboard.port";
    private static final String VARIABLE = "MOBULA_DASHBOARD_PORT";

    private EmbeddedApi() {}

    /** Closes the session if the server cannot start. */
    static Mobula serveIfAsked(Mobula session, ConnectOptions options, Map<String, String> environment) {
        try {
            OptionalInt port = port(environment);
            if (port.isEmpty()) return session;
            Optional<String> token = options.token()
                    .or(() -> Optional.ofNullable(environment.get(ProcessVariables.TOKEN))
                            .filter(text -> !text.isBlank()));
            Runnable stop = ServiceLoader.load(EmbeddedServer.class, EmbeddedServer.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(
                            () -> invalid(
                                    "The dashboard cannot be served: it is not on the class path. Add the dependency io.mobula:mobula-control-api, or start `mobula run` with -Dmobula.dashboard.port=PORT"))
                    .serve(session, port.getAsInt(), token);
            JobRuntime.of(session).beforeEnd().add(stop);
            JobRuntime.of(session).setHasDashboard();
            return session;
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private static OptionalInt port(Map<String, String> environment) {
        String text = System.getProperty(PROPERTY, environment.getOrDefault(VARIABLE, ""))
                .strip();
        if (text.isEmpty()) return OptionalInt.empty();
        if (text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= 65_535)
            return OptionalInt.of(Integer.parseInt(text));
        throw invalid(PROPERTY + " or " + VARIABLE + " is \"" + text
                + "\", which is not a port. Set it to 0 to 65535, or unset it");
    }

    private static StartException invalid(String message) {
        return new StartException(ErrorCode.CONFIG_INVALID, message, null);
    }
}
