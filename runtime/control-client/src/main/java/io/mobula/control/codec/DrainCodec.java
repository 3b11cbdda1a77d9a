package io.mobula.control.codec;

import io.mobula.control.proto.DrainingProto;
import io.mobula.control.proto.NodeOfferProto;
import io.mobula.core.control.Draining;
import io.mobula.core.message.NodeOffer;
import io.mobula.wire.CommonProtos;
import java.util.ArrayList;
import java.util.List;

/** Converts the drains of nodes and the offers of autoscalers to and from Protobuf. */
final class DrainCodec {
    private DrainCodec() {}

    static DrainingProto encode(Draining draining) {
        return DrainingProto.newBuilder()
                .setNode(CommonProtos.process(draining.node()))
                .setAim(aim(draining.aim()))
                .setLimitMillis(draining.limitMillis())
                .build();
    }

    static Draining decode(DrainingProto proto) {
        return new Draining(CommonProtos.process(proto.getNode()), aim(proto.getAim()), proto.getLimitMillis());
    }

    static List<NodeOfferProto> encodeOffers(List<NodeOffer> offers) {
        var protos = new ArrayList<NodeOfferProto>();
        for (NodeOffer offer : offers)
            protos.add(NodeOfferProto.newBuilder()
                    .addAllCapacity(CommonProtos.amounts(offer.capacity()))
                    .setMore(offer.more())
                    .build());
        return protos;
    }

    static List<NodeOffer> decodeOffers(List<NodeOfferProto> protos) {
        var offers = new ArrayList<NodeOffer>();
        for (NodeOfferProto proto : protos)
            offers.add(new NodeOffer(CommonProtos.demand(proto.getCapacityList()), proto.getMore()));
        return offers;
    }

    private static int aim(Draining.Aim aim) {
        return switch (aim) {
            case LEAVE -> 1;
            case RESTART -> 2;
        };
    }

    private static Draining.Aim aim(int number) {
        return switch (number) {
            case 1 -> Draining.Aim.LEAVE;
            case 2 -> Draining.Aim.RESTART;
            default -> throw new IllegalArgumentException("unknown aim of a drain: " + number);
        };
    }
}
