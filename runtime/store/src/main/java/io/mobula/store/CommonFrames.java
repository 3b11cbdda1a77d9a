package io.mobula.store;

import io.mobula.api.ObjectId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.RefKey;
import io.mobula.store.BulkCodec.Header;
import io.mobula.store.memory.ArenaAddress;
import io.mobula.wire.message.DirectAccess;
import io.mobula.wire.message.DirectAccess.Components;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The frames with which a new program or executor gets and gives its code, files and objects. */
final class CommonFrames implements DirectAccess {
    @Override
    public @Nullable Record create(Class<?> type, Components in) {
        if (type == Header.class) return new Header(in.next(), in.next());
        if (type == BulkFrame.Data.class) return new BulkFrame.Data(in.next(), in.next());
        if (type == BulkFrame.Done.class) return new BulkFrame.Done(in.next());
        if (type == BulkFrame.ReadObject.class)
            return new BulkFrame.ReadObject(in.next(), in.next(), in.next(), in.next());
        if (type == CopyKey.class) return new CopyKey(in.next(), in.next());
        if (type == RefKey.class) return new RefKey(in.next(), in.next(), in.next());
        if (type == ObjectId.class) return new ObjectId(in.next(), in.next());
        if (type == BulkFrame.ReadBlob.class) return new BulkFrame.ReadBlob(in.next(), in.next(), in.next(), in.next());
        if (type == BulkFrame.AskFiles.class) return new BulkFrame.AskFiles(in.next(), in.next());
        if (type == BulkFrame.FilesAnswer.class) return new BulkFrame.FilesAnswer(in.next(), in.next());
        if (type == BulkFrame.Borrow.class)
            return new BulkFrame.Borrow(in.next(), in.next(), in.next(), in.next(), in.next());
        if (type == BulkFrame.MapFirst.class) return new BulkFrame.MapFirst(in.next(), in.next());
        if (type == ArenaAddress.class) return new ArenaAddress(in.next(), in.next(), in.next());
        if (type == BulkFrame.Lent.class) return new BulkFrame.Lent(in.next(), in.next(), in.next());
        if (type == BulkFrame.GiveBack.class) return new BulkFrame.GiveBack(in.next(), in.next());
        if (type == BulkFrame.AskTurn.class) return new BulkFrame.AskTurn(in.next(), in.next(), in.next(), in.next());
        if (type == BulkFrame.EndTurn.class) return new BulkFrame.EndTurn(in.next(), in.next(), in.next());
        if (type == Subject.ObjectBytes.class) return new Subject.ObjectBytes(in.next());
        if (type == Subject.BlobBytes.class) return new Subject.BlobBytes(in.next());
        return null;
    }

    @Override
    public @Nullable List<?> components(Object value) {
        if (value instanceof Header it) return List.of(it.frame(), it.messageBytes());
        if (value instanceof BulkFrame.Data it) return List.of(it.id(), it.length());
        if (value instanceof BulkFrame.Done it) return List.of(it.id());
        if (value instanceof BulkFrame.AskFiles it) return List.of(it.id(), it.message());
        if (value instanceof BulkFrame.FilesAnswer it) return List.of(it.id(), it.message());
        return null;
    }
}
