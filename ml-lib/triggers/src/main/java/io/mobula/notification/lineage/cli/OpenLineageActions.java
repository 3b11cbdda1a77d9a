package io.mobula.notification.lineage.cli;

import io.mobula.notification.lineage.LineageStatus;
import io.mobula.notification.lineage.LineageTarget;
import io.mobula.notification.lineage.OpenLineage;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula openlineage}. */
@Command(footer = "%nExample: mobula openlineage set https://lineage.example.com --api-key-secret lineage-key")
record OpenLineageActions(Console console) {
    private static final String OFF = "No events are sent. `mobula openlineage set URL` turns them on.";
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    @Command(name = "status", description = "Show the target, and whether it takes the events.")
    void status(@Option(names = "--json", description = Actions.JSON) boolean json) {
        Optional<LineageStatus> status = lineage().status();
        if (json) console.printJson(status);
        else status.ifPresentOrElse(this::print, () -> console.print(OFF));
    }

    @Command(name = "set", description = "Send the events of runs to a server, or append them to a file.")
    void set(
            @Parameters(paramLabel = "TARGET", description = "A URL with http:// or https://, or a file.")
                    String address,
            @Option(
                            names = "--namespace",
                            paramLabel = "NAME",
                            description = "The namespace of jobs and datasets. Default: mobula.")
                    Optional<String> namespace,
            @Option(
                            names = "--api-key-secret",
                            paramLabel = "SECRET",
                            description = "The name of the secret with the API key.")
                    Optional<String> secret,
            @Option(
                            names = "--trust",
                            paramLabel = "FILE",
                            description = "A PEM file with the server's private certificate.")
                    Optional<String> trust) {
        LineageTarget target = address.matches("(?is).*://.*|[a-z0-9.-]+:\\d+(/.*)?")
                ? LineageTarget.http(URI.create(address))
                : LineageTarget.file(Path.of(address));
        if (namespace.isPresent()) target = target.namespace(namespace.get());
        if (secret.isPresent()) target = target.apiKey(secret.get());
        if (trust.isPresent()) target = target.trust(Path.of(trust.get()));
        lineage().sendTo(target);
        console.terminal().recordChange("setOpenLineage", target.toString());
        console.print("Events go to " + target + ".");
    }

    @Command(name = "flush", description = "Wait until all events are sent. Exit with 1 if the target fails.")
    int flush() {
        OpenLineage lineage = lineage();
        boolean isSent = lineage.flush(PROGRESS_INTERVAL);
        Optional<LineageStatus> status = lineage.status();
        for (; !isSent && status.filter(now -> now.problem().isEmpty()).isPresent(); status = lineage.status()) {
            console.warn("Still sending; " + status.get().sent() + " events so far.");
            isSent = lineage.flush(PROGRESS_INTERVAL);
        }
        status.ifPresentOrElse(this::print, () -> console.print(OFF));
        return isSent ? 0 : 1;
    }

    @Command(name = "stop", description = "Send no more events, and drop the unsent ones.")
    void stop() {
        if (lineage().stop()) console.terminal().recordChange("stopOpenLineage", "");
        console.print(OFF);
    }

    private void print(LineageStatus status) {
        console.print(
                "%s has got %d events in namespace %s.".formatted(status.target(), status.sent(), status.namespace()));
        status.lastRefusal().ifPresent(why -> console.print("It has refused " + status.refused() + " events. " + why));
        status.problem().ifPresent(why -> console.print("Further events wait. " + why));
    }

    private OpenLineage lineage() {
        return OpenLineage.on(console.connect("runs"));
    }
}
