package io.mobula.tune.exec;

import io.mobula.tune.Tuner;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Proposals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the user when the search of a sweep does less than its options suggest. */
public record SearchWarnings(String sweep, Options<?, ?> options, Proposals<?, ?> proposals) {
    private static final Logger LOG = LoggerFactory.getLogger(SearchWarnings.class);

    void atStart(int concurrency) {
        if (proposals.planned() < proposals.wanted()) exhausted();
        boolean needsResults = options.search.isAdaptive() && options.earlier.isEmpty();
        if (needsResults && proposals.size() < proposals.planned() && concurrency >= proposals.planned())
            LOG.warn(
                    "The search of sweep {} cannot learn from results, because all {} trials start at once. Set concurrency(…) well below trials(…)",
                    sweep,
                    proposals.planned());
    }

    /** Without {@link Tuner#trials}, fewer trials are no surprise: a grid leaves out what breaks a constraint. */
    void exhausted() {
        if (options.trials.isPresent())
            LOG.warn(
                    "Sweep {} has only {} of {} trials: its search has found no further configuration that is new and meets the constraints",
                    sweep,
                    proposals.size(),
                    proposals.wanted());
    }
}
