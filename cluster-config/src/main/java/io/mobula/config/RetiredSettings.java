package io.mobula.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Settings of earlier releases that have become fixed rules. Files and cluster folders still contain them, so a value
 * that agrees with the rule is accepted.
 */
final class RetiredSettings {
    private record Rule(Set<String> agreeing, String text) {}

    private static final Map<String, Rule> RULES = Map.of(
            "api.require-token",
            new Rule(Set.of("auto", "always"), "the control API always needs a token"),
            "executor.confine-default",
            new Rule(Set.of("auto", "on"), "jobs always get only their project's key"),
            "executor.mode",
            new Rule(Set.of("per-job"), "each job always has a JVM of its own on a node"));

    private RetiredSettings() {}

    static boolean contains(String key) {
        return RULES.containsKey(key);
    }

    /** Why this value cannot have its effect; empty if it agrees with the rule. */
    static Optional<String> objection(String key, String value) {
        return Optional.ofNullable(RULES.get(key))
                .filter(rule -> !rule.agreeing.contains(value.strip().toLowerCase(Locale.ROOT)))
                .map(rule -> "is \"" + value + "\", but " + rule.text + ". Delete the setting.");
    }
}
