package io.mobula.control.codec;

import io.mobula.control.proto.DurableValueProto;
import io.mobula.core.message.DurableValue;
import java.util.List;

/** Converts the names of durable values to and from Protobuf. */
public final class DurableValueCodec {
    private DurableValueCodec() {}

    public static List<DurableValueProto> encode(List<DurableValue> values) {
        return values.stream().map(DurableValueCodec::encode).toList();
    }

    static DurableValueProto encode(DurableValue value) {
        return DurableValueProto.newBuilder()
                .setSha256(value.sha256())
                .setSizeBytes(value.sizeBytes())
                .build();
    }

    public static List<DurableValue> decode(List<DurableValueProto> protos) {
        return protos.stream().map(DurableValueCodec::decode).toList();
    }

    static DurableValue decode(DurableValueProto proto) {
        return new DurableValue(proto.getSha256(), proto.getSizeBytes());
    }
}
