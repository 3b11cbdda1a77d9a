package io.mobula.notification.lineage;

import java.util.Optional;

/**
 * The state of the delivery of OpenLineage events.
 *
 * @param target the URL or the file
 * @param sent the number of events that the target has accepted
 * @param refused the number of events that were given up, because the server has refused their content
 * @param lastRefusal the server's answer to the latest of them
 * @param problem why the latest attempt has failed; empty if it has not
 */
public record LineageStatus(
        String target,
        String namespace,
        long sent,
        long refused,
        Optional<String> lastRefusal,
        Optional<String> problem) {}
