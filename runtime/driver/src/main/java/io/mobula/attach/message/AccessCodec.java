package io.mobula.attach.message;

import io.mobula.api.Secrets;
import io.mobula.api.spi.ProjectName;
import io.mobula.attach.proto.ToDriverProto;
import io.mobula.attach.proto.ToNodeProto;
import io.mobula.call.Token;
import io.mobula.credential.Grants;
import io.mobula.secret.SecretRequest;
import io.mobula.wire.CommonProtos;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Converts the messages about secrets and passes to Protobuf and back. */
final class AccessCodec {
    private AccessCodec() {}

    static ToNodeProto.AboutSecrets.Builder encode(SecretRequest request) {
        return ToNodeProto.AboutSecrets.newBuilder()
                .setProject(request.project().text())
                .setAction(request.action().name())
                .addAllArguments(request.arguments());
    }

    static ToNode decode(ToNodeProto.AboutSecrets proto) {
        return new ToNode.AboutSecrets(new SecretRequest(
                new ProjectName(proto.getProject()),
                SecretRequest.Action.valueOf(proto.getAction()),
                proto.getArgumentsList()));
    }

    static ToDriverProto.SecretReply.Builder encode(SecretRequest.Reply reply) {
        var proto = ToDriverProto.SecretReply.newBuilder().addAllTexts(reply.texts());
        for (Secrets.Entry entry : reply.entries())
            proto.addEntries(ToDriverProto.SecretReply.Entry.newBuilder()
                    .setName(entry.name())
                    .setChangedEpochMillis(entry.changed().toEpochMilli())
                    .setReadable(entry.readable()));
        return proto;
    }

    static ToDriver decode(ToDriverProto.SecretReply proto) {
        List<Secrets.Entry> entries = proto.getEntriesList().stream()
                .map(entry -> new Secrets.Entry(
                        entry.getName(), Instant.ofEpochMilli(entry.getChangedEpochMillis()), entry.getReadable()))
                .toList();
        return new ToDriver.SecretReply(new SecretRequest.Reply(proto.getTextsList(), entries));
    }

    static ToNodeProto.CheckPass.Builder encode(ToNode.CheckPass check) {
        var proto =
                ToNodeProto.CheckPass.newBuilder().setPass(check.pass().bytes()).setCapability(check.capability());
        check.sender().ifPresent(sender -> proto.setSender(CommonProtos.process(sender)));
        return proto;
    }

    static ToNode decode(ToNodeProto.CheckPass proto) {
        return new ToNode.CheckPass(
                Token.of(proto.getPass()),
                proto.hasSender() ? Optional.of(CommonProtos.process(proto.getSender())) : Optional.empty(),
                proto.getCapability());
    }

    static ToDriverProto.PassHolder.Builder encode(ToDriver.PassHolder holder) {
        return ToDriverProto.PassHolder.newBuilder()
                .setName(holder.name())
                .setGrants(holder.grants().toString());
    }

    static ToDriver decode(ToDriverProto.PassHolder proto) {
        return new ToDriver.PassHolder(proto.getName(), Grants.parse(proto.getGrants()));
    }
}
