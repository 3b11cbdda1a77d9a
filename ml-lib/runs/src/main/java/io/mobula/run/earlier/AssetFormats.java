package io.mobula.run.earlier;

import java.util.Map;

/** The earlier formats of assets, partitions, models and refreshes. */
final class AssetFormats {
    static final Map<Integer, Format> ALL = Map.ofEntries();

    private AssetFormats() {}
}
