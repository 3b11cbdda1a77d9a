package io.mobula.serve.http;

import java.util.regex.Pattern;

/** Divides the paths below {@code /v2} between the Open Inference Protocol and the routes of deployments. */
public final class InferencePaths {
    private static final Pattern RESERVED = Pattern.compile("(?s)/v2(/*|/+(health|models|repository)(/.*)?)");

    private InferencePaths() {}

    /** Whether this path belongs to the protocol, and so never reaches a route. */
    public static boolean isReserved(String path) {
        return path.startsWith("/v2") && RESERVED.matcher(path).matches();
    }
}
