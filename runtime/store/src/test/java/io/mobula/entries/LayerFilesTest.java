package io.mobula.entries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.core.message.DurableValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The claims of files while several images wait to be saved (MAP-3). */
class LayerFilesTest {
    private final MemoryValues values = new MemoryValues();
    private final List<Runnable> merges = new ArrayList<>();
    private final EntryStore store = new EntryStore(Image.empty(), values, merges::add);

    private Image imageWithNewFile(int name) {
        var changes = new Changes();
        changes.put(new byte[] {(byte) name}, new byte[10]);
        store.apply(changes);
        return store.beginImage(0).get();
    }

    private void logNames(Image image) {
        store.named(image.files());
        values.deleteUnless(image.files()::contains);
    }

    @Test
    void theTestOfRoomLeavesNoFileAndFailsBeforeAnImageWould() {
        store.requireRoomForImage();
        values.deleteUnless(_ -> false);
        assertEquals(0, values.count());

        values.isFull = true;
        assertThrows(ObjectStoreFullException.class, store::requireRoomForImage);
    }

    @Test
    void mergingAllLeavesOneFileAndNoAbandonedDraft() throws Exception {
        Path abandoned = Files.createTempFile("mobula-state-", ".tmp");
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(0));
        for (int name = 0; name < 3; name++) logNames(imageWithNewFile(name));

        store.mergeAll();
        logNames(store.beginImage(0).get());

        assertEquals(1, values.count());
        assertEquals(3, store.withPrefix(new byte[0]).count());
        assertFalse(Files.exists(abandoned));
    }

    @Test
    void aReplacedFileStaysForTheImagesThatHaveItAndNoLonger() {
        var images = new ArrayList<Image>();
        for (int name = 0; merges.isEmpty(); name++) images.add(imageWithNewFile(name));
        merges.removeFirst().run();
        Image afterMerge = imageWithNewFile(100);

        logNames(images.getFirst());
        assertEquals(
                images.size(),
                new EntryStore(images.getLast(), values).withPrefix(new byte[0]).count());

        logNames(afterMerge);
        for (DurableValue file : images.getLast().files())
            assertThrows(ObjectLostException.class, () -> values.load(file));
    }
}
