package io.mobula.session.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists saved maps from their store. Cost: two searches for each map, whatever its size. */
public final class SavedMapSizes {
    private SavedMapSizes() {}

    /** The maps that have entries. See {@link SavedMaps} for the owner. */
    public static Stream<KeyAdmin.SavedMap> of(EntryStore store, byte[] owner) {
        byte[] maps = EntryNames.leaf(owner, SavedMap.MAP, "");
        // A map's size is its last entry, so the entry after it belongs to the next map.
        return Stream.iterate(
                        nameFrom(store, maps, maps),
                        Optional::isPresent,
                        name -> nameFrom(store, maps, EntryNames.after(sizeEntry(owner, name.orElseThrow()))))
                .map(Optional::orElseThrow)
                .flatMap(name -> Stream.ofNullable(store.get(sizeEntry(owner, name)))
                        .map(size -> new KeyAdmin.SavedMap(name, EntryNames.number(size))));
    }

    private static Optional<String> nameFrom(EntryStore store, byte[] maps, byte[] from) {
        return store.withPrefix(maps, from)
                .findFirst()
                .map(Entry::name)
                .map(entry -> new String(
                        entry, maps.length + Short.BYTES, ByteBuffer.wrap(entry).getShort(maps.length), UTF_8));
    }

    private static byte[] sizeEntry(byte[] owner, String name) {
        return EntryNames.leaf(EntryNames.branch(owner, SavedMap.MAP, name), SavedMap.SIZE, "");
    }
}
