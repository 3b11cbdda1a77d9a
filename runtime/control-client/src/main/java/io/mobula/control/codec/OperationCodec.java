package io.mobula.control.codec;

import io.mobula.control.proto.DrainingProto;
import io.mobula.control.proto.NodeOfferProto;
import io.mobula.control.proto.NodeOffersProto;
import io.mobula.control.proto.OperationAnswerProto;
import io.mobula.control.proto.OperationProto;
import io.mobula.control.proto.ReplicaProto;
import io.mobula.core.control.Draining;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.Replica;
import io.mobula.core.message.NodeOffer;
import io.mobula.wire.CommonProtos;
import java.util.ArrayList;
import java.util.List;

/** Converts operations of the command line and their answers to and from Protobuf. */
public final class OperationCodec {
    private OperationCodec() {}

    public static OperationProto encode(Operation operation) {
        var proto = OperationProto.newBuilder();
        switch (operation) {
            case Operation.Report _ -> proto.setReport(true);
            case Operation.Change change ->
                proto.setChange(OperationProto.Change.newBuilder()
                        .addAllAdd(change.add())
                        .addAllRemove(change.remove()));
            case Operation.Transfer transfer -> proto.setTransfer(transfer.node());
            case Operation.Drain drain ->
                proto.setDrain(OperationProto.Drain.newBuilder()
                        .setNode(drain.node())
                        .setAim(aim(drain.aim()))
                        .setLimitMillis(drain.limitMillis()));
            case Operation.Undrain undrain -> proto.setUndrain(undrain.node());
            case Operation.Offer offer ->
                proto.setOffer(NodeOffersProto.newBuilder().addAllOffers(encodeOffers(offer.offers())));
        }
        return proto.build();
    }

    public static Operation decode(OperationProto proto) {
        return switch (proto.getOperationCase()) {
            case REPORT -> new Operation.Report();
            case CHANGE ->
                new Operation.Change(
                        proto.getChange().getAddList(), proto.getChange().getRemoveList());
            case TRANSFER -> new Operation.Transfer(proto.getTransfer());
            case DRAIN ->
                new Operation.Drain(
                        proto.getDrain().getNode(),
                        aim(proto.getDrain().getAim()),
                        proto.getDrain().getLimitMillis());
            case UNDRAIN -> new Operation.Undrain(proto.getUndrain());
            case OFFER -> new Operation.Offer(decodeOffers(proto.getOffer().getOffersList()));
            case OPERATION_NOT_SET -> throw new IllegalArgumentException("unknown type of operation");
        };
    }

    public static OperationAnswerProto encode(OperationAnswer answer) {
        var proto = OperationAnswerProto.newBuilder();
        switch (answer) {
            case OperationAnswer.Refused refused -> proto.setRefused(refused.text());
            case OperationAnswer.Reported reported -> {
                var inner = OperationAnswerProto.Reported.newBuilder()
                        .setLeader(reported.leader())
                        .setTerm(reported.term());
                for (OperationAnswer.Keeper keeper : reported.keepers())
                    inner.addKeepers(OperationAnswerProto.Keeper.newBuilder()
                            .setNode(keeper.node())
                            .setContact(keeper.contact())
                            .setId(keeper.id())
                            .setLeads(keeper.leads())
                            .setApplied(keeper.applied())
                            .setSilentMillis(keeper.silentMillis()));
                proto.setReported(inner);
            }
        }
        return proto.build();
    }

    public static OperationAnswer decode(OperationAnswerProto proto) {
        return switch (proto.getAnswerCase()) {
            case REFUSED -> new OperationAnswer.Refused(proto.getRefused());
            case REPORTED ->
                new OperationAnswer.Reported(
                        proto.getReported().getLeader(),
                        proto.getReported().getTerm(),
                        proto.getReported().getKeepersList().stream()
                                .map(OperationCodec::keeper)
                                .toList());
            case ANSWER_NOT_SET -> throw new IllegalArgumentException("unknown type of answer to an operation");
        };
    }

    private static OperationAnswer.Keeper keeper(OperationAnswerProto.Keeper proto) {
        return new OperationAnswer.Keeper(
                proto.getNode(),
                proto.getContact(),
                proto.getId(),
                proto.getLeads(),
                proto.getApplied(),
                proto.getSilentMillis());
    }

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

    public static ReplicaProto encode(Replica replica) {
        return ReplicaProto.newBuilder()
                .setId(replica.id())
                .setAddress(replica.address())
                .setContact(replica.contact())
                .build();
    }

    public static Replica decode(ReplicaProto proto) {
        return new Replica(proto.getId(), proto.getAddress(), proto.getContact());
    }
}
