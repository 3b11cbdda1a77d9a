package io.mobula.services;

import io.mobula.attach.client.StatusAnswers.Report;
import io.mobula.attach.client.StatusClient;
import io.mobula.cli.job.Target;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Asks a cluster where its control API is. */
public final class ApiAddresses {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ApiAddresses() {}

    /** The addresses of all nodes that answer and serve it, such as {@code https://left:7465}. */
    public static List<String> of(Target target) {
        return StatusClient.status(NodeChoice.of(target), Accesses.of(target), TIMEOUT).nodes().stream()
                .flatMap(report -> report instanceof Report.Answered answered
                        ? answered.status().apiUrl().stream()
                        : Stream.empty())
                .toList();
    }
}
