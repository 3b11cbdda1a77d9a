package io.mobula.control;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Addresses ({@code host:port}) of the control nodes: those in the configuration, and those that a leader has named since. The two can differ when replicas were added or removed.
 *
 * <p>Thread safety: any thread.
 */
final class ControlAddresses {
    private final List<String> configured;
    private volatile List<String> all;
    private volatile Optional<Detour> detour = Optional.empty();

    /** The leader at one address is reached only through the node at another. */
    record Detour(String leader, String relay) {}

    ControlAddresses(List<String> configured) {
        this.configured = List.copyOf(configured);
        this.all = this.configured;
    }

    List<String> configured() {
        return configured;
    }

    List<String> all() {
        return all;
    }

    /** Replaces the addresses that an earlier leader named. */
    void learn(List<String> told) {
        var union = new LinkedHashSet<>(told);
        union.addAll(configured);
        all = List.copyOf(union);
    }

    Optional<Detour> detour() {
        return detour;
    }

    void setDetour(Optional<Detour> present) {
        detour = present;
    }
}
