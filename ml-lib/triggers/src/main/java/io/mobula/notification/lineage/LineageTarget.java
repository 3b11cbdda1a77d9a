package io.mobula.notification.lineage;

import io.mobula.api.CheckReturnValue;
import io.mobula.notification.lineage.exec.Destination;
import io.mobula.notification.send.Addresses;
import io.mobula.run.asset.AssetTexts;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * The receiver of OpenLineage events.
 *
 * <p>Immutable: each method returns a new object. Failure: {@code IllegalArgumentException} for a wrong URL or name, and
 * for an option that the kind of target does not have.
 */
@CheckReturnValue
public final class LineageTarget {
    private static final String USUAL_PATH = "/api/v1/lineage";

    final Destination stored;

    private LineageTarget(Destination stored) {
        this.stored = stored;
    }

    /** Posts each event to this URL. A URL without a path gets {@code /api/v1/lineage}. */
    public static LineageTarget http(URI url) {
        URI checked = Addresses.http(url.toString());
        boolean hasPath = checked.getRawPath().length() > 1 || checked.getRawQuery() != null;
        return of((hasPath ? checked : checked.resolve(USUAL_PATH)).toString(), false);
    }

    /** Appends each event to this file, as one line of JSON. On a cluster, the path is one of the control nodes. */
    public static LineageTarget file(Path file) {
        return of(file.toAbsolutePath().normalize().toString(), true);
    }

    private static LineageTarget of(String address, boolean isFile) {
        return new LineageTarget(new Destination(address, isFile, "mobula", Optional.empty(), Optional.empty()));
    }

    /** Sets the namespace of all jobs and datasets. Default {@code mobula}. */
    public LineageTarget namespace(String name) {
        AssetTexts.checkName("a namespace", name);
        return new LineageTarget(
                new Destination(stored.address(), stored.isFile(), name, stored.keySecret(), stored.certificates()));
    }

    /** Sends the value of this secret as a bearer token. Only the name of the secret is stored. */
    public LineageTarget apiKey(String secret) {
        if (stored.isFile()) throw new IllegalArgumentException("A file needs no API key. Remove it, or give a URL");
        return new LineageTarget(new Destination(
                stored.address(), false, stored.namespace(), Optional.of(secret), stored.certificates()));
    }

    /** Trusts the certificates in this PEM file, instead of those of Java. On a cluster, the control nodes read it. */
    public LineageTarget trust(Path certificates) {
        if (!stored.address().toLowerCase(Locale.ROOT).startsWith("https:"))
            throw new IllegalArgumentException("Certificates need a URL that begins with https://");
        Optional<String> file = Optional.of(certificates.toAbsolutePath().toString());
        return new LineageTarget(
                new Destination(stored.address(), false, stored.namespace(), stored.keySecret(), file));
    }

    @Override
    public String toString() {
        return stored.address();
    }
}
