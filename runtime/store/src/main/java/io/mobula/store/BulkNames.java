package io.mobula.store;

import io.mobula.api.ObjectId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.store.proto.BulkObject;
import io.mobula.wire.CommonProtos;
import io.mobula.wire.proto.ProcessIdProto;

/** Converts the names of processes and objects in bulk headers. */
final class BulkNames {
    private BulkNames() {}

    static BulkObject encode(CopyKey key) {
        RefKey ref = key.ref();
        return BulkObject.newBuilder()
                .setHigh(ref.object().high())
                .setLow(ref.object().low())
                .setOwner(CommonProtos.process(ref.owner()))
                .setRun(ref.run())
                .setPush(key.push())
                .build();
    }

    static CopyKey decode(BulkObject object) throws BulkProtocolException {
        var id = new ObjectId(object.getHigh(), object.getLow());
        return new CopyKey(new RefKey(id, decode(object.getOwner()), object.getRun()), object.getPush());
    }

    static ProcessId decode(ProcessIdProto process) throws BulkProtocolException {
        try {
            return CommonProtos.process(process);
        } catch (IllegalArgumentException unknown) {
            throw new BulkProtocolException("it names " + unknown.getMessage());
        }
    }

    static ProcessId.Kind kind(int number) throws BulkProtocolException {
        return switch (number) {
            case 0 -> ProcessId.Kind.NODE;
            case 1 -> ProcessId.Kind.DRIVER;
            default -> throw new BulkProtocolException("it names a process of kind " + number);
        };
    }
}
