package io.mobula.python.tune;

import io.mobula.python.PythonFunction;
import io.mobula.run.log.HashInput;
import io.mobula.tune.SearchContext;
import io.mobula.tune.Searcher;
import io.mobula.tune.setup.Sampler;
import io.mobula.tune.setup.SweepSetup;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A sampler of Optuna as the search of an open space. Detached sweeps store this record, so its name and component stay.
 *
 * @param factory returns the sampler
 */
public record OptunaSearch(PythonFunction factory) implements Sampler.Source {

    private static final int HASH_CHARS = 12;
    private static final JsonMapper SORTED_JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    @Override
    public <C> Searcher<C> begin(SearchContext<C> context) {
        throw new IllegalArgumentException("A sampler of Optuna works only in SearchSpace.open()");
    }

    @Override
    public Sampler open(SweepSetup<?, ?> sweep) {
        return new OptunaSampler(factory, sweep);
    }

    /** The arguments may be long, so the text has only their hash. */
    @Override
    public String description() {
        String hash = new HashInput()
                .text(SORTED_JSON.writeValueAsString(factory.keywords()))
                .sha256();
        return factory.target() + "(" + hash.substring(0, HASH_CHARS) + ")";
    }
}
