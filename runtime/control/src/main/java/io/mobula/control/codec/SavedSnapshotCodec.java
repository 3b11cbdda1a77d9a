package io.mobula.control.codec;

import com.google.protobuf.ByteString;
import io.mobula.control.proto.DurableValueProto;
import io.mobula.core.directory.SavedSnapshot;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Opaque;
import java.util.function.Consumer;

/** Converts the snapshot of an actor to and from the two fields that Protobuf messages have for it. At most one of them is set. */
final class SavedSnapshotCodec {
    private SavedSnapshotCodec() {}

    static void encode(SavedSnapshot snapshot, Consumer<ByteString> setBytes, Consumer<DurableValueProto> setFile) {
        switch (snapshot) {
            case SavedSnapshot.Inline(Opaque bytes) -> setBytes.accept(DirectoryCodec.bytes(bytes));
            case SavedSnapshot.InFile(DurableValue file) -> setFile.accept(DurableValueCodec.encode(file));
        }
    }

    static SavedSnapshot decode(ByteString bytes, DurableValueProto file) {
        return file.equals(DurableValueProto.getDefaultInstance())
                ? new SavedSnapshot.Inline(DirectoryCodec.opaque(bytes))
                : new SavedSnapshot.InFile(DurableValueCodec.decode(file));
    }
}
