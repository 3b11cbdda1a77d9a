package io.mobula.notification.log;

import io.mobula.run.record.Header;
import java.util.Optional;

/** A rule as it was read from the journal. */
public record StoredRule(Rule rule, RuleState state, long version) {
    static Optional<StoredRule> of(Header<RuleHeader> header) {
        return header.value().map(found -> new StoredRule(found.rule(), found.state(), header.version()));
    }

    public String name() {
        return rule.name();
    }
}
