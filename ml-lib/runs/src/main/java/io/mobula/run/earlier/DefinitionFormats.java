package io.mobula.run.earlier;

import java.util.Map;

/** The earlier formats of registered workflows, pools, the cache and settings. */
final class DefinitionFormats {
    static final Map<Integer, Format> ALL = Map.ofEntries();

    private DefinitionFormats() {}
}
