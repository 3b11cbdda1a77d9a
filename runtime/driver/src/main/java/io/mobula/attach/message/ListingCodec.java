package io.mobula.attach.message;

import io.mobula.attach.proto.ToDriverProto;
import io.mobula.control.codec.DirectoryRecordCodec;
import io.mobula.control.codec.JobsCodec;
import io.mobula.control.codec.RecordCodec;

/** Converts a directory listing to Protobuf and back. */
final class ListingCodec {
    private ListingCodec() {}

    static ToDriverProto.Listing encode(DirectoryListing listing) {
        var proto = ToDriverProto.Listing.newBuilder()
                .setView(RecordCodec.view(listing.view()))
                .setJobs(JobsCodec.encode(listing.jobs()));
        listing.actors().forEach(actor -> proto.addActors(DirectoryRecordCodec.record(actor)));
        listing.groups().forEach(group -> proto.addGroups(DirectoryRecordCodec.record(group)));
        return proto.build();
    }

    static DirectoryListing decode(ToDriverProto.Listing proto) {
        return new DirectoryListing(
                RecordCodec.view(proto.getView()),
                proto.getActorsList().stream().map(DirectoryRecordCodec::record).toList(),
                proto.getGroupsList().stream().map(DirectoryRecordCodec::record).toList(),
                JobsCodec.decode(proto.getJobs()));
    }
}
