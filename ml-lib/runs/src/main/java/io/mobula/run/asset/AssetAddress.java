package io.mobula.run.asset;

import io.mobula.run.log.Streams;
import io.mobula.run.partition.StoredPartition;
import java.util.Optional;

/**
 * Names an asset without partitions, or one partition of an asset, in one text: the asset's name, and for a partition a
 * tab and its key. Neither can contain a tab.
 */
public final class AssetAddress {
    private AssetAddress() {}

    public static String of(String asset, String key) {
        return asset + "\t" + key;
    }

    public static String of(String asset, Optional<StoredPartition> partition) {
        return partition.map(own -> of(asset, own.key())).orElse(asset);
    }

    public static String asset(String address) {
        int tab = address.indexOf('\t');
        return tab < 0 ? address : address.substring(0, tab);
    }

    public static Optional<String> key(String address) {
        int tab = address.indexOf('\t');
        return tab < 0 ? Optional.empty() : Optional.of(address.substring(tab + 1));
    }

    /** The address for people, such as {@code sales[2026-03-01]}. */
    public static String describe(String address) {
        return asset(address) + key(address).map(key -> "[" + key + "]").orElse("");
    }

    /** The stream with the versions. */
    public static String stream(String address) {
        return (key(address).isEmpty() ? Streams.ASSET : Streams.PARTITION).of(address);
    }

    /** The beginning of the streams with the checks that came after their versions. */
    static String checkPrefix(String address) {
        return (key(address).isEmpty() ? Streams.ASSET_CHECK : Streams.PARTITION_CHECK).of(address) + "\t";
    }
}
