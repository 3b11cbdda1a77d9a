package io.mobula.notification.log;

import io.mobula.run.record.Header;
import java.util.Optional;

/** A rule as it was read from the journal. */
public record StoredRule(Rule rule, RuleState state, Header<RuleHeader> header) {
    static Optional<StoredRule> of(Header<RuleHeader> header) {
        return header.value().map(found -> new StoredRule(found.rule(), found.state(), header));
    }

    /** Differs after each change. */
    public long version() {
        return header.version();
    }

    public String name() {
        return rule.name();
    }
}
