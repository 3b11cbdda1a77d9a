package io.mobula.control.log;

import io.mobula.core.control.Replica;
import io.mobula.core.control.ReplicaRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** Converts between {@link Replica} and Ratis' types. The field for the address of Ratis clients holds the replica's Pekko address. */
final class RatisPeers {
    private RatisPeers() {}

    static RaftPeer peer(Replica replica) {
        return RaftPeer.newBuilder()
                .setId(replica.id())
                .setAddress(replica.address())
                .setClientAddress(replica.contact())
                .build();
    }

    static Replica replica(RaftPeer peer) {
        // The Pekko address is optional; a replica also sends it when it offers itself.
        String contact = Objects.requireNonNullElse(peer.getClientAddress(), "");
        return new Replica(peer.getId().toString(), peer.getAddress(), contact);
    }

    /** The status of a running replica. */
    static LogStatus status(RaftServer.Division division, Replica self) {
        DivisionInfo info = division.getInfo();
        List<Replica> group = ReplicaRules.atPresentAddress(group(division.getRaftConf()), self);
        RaftPeerId leader = info.getLeaderId();
        boolean leads = info.isLeader() && info.isLeaderReady();
        return new LogStatus(
                info.isAlive(),
                leads,
                info.getCurrentTerm(),
                division.getId().toString(),
                group.stream()
                        .filter(one -> leader != null && one.id().equals(leader.toString()))
                        .findFirst(),
                group,
                info.getLastAppliedIndex(),
                leads ? followers(division) : Map.of());
    }

    /** The current group. While it is being changed, this is the old group, because the change may still fail. */
    private static List<Replica> group(RaftConfiguration conf) {
        boolean changing = !conf.getPreviousPeers().isEmpty();
        return (changing ? conf.getPreviousPeers() : conf.getCurrentPeers())
                .stream().map(RatisPeers::replica).toList();
    }

    private static Map<String, LogStatus.Follower> followers(RaftServer.Division division) {
        var matched = new HashMap<String, Long>();
        for (RaftProtos.CommitInfoProto one : division.getCommitInfos())
            matched.put(one.getServer().getId().toStringUtf8(), one.getCommitIndex());
        var followers = new HashMap<String, LogStatus.Follower>();
        var infos = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        for (RaftProtos.ServerRpcProto one : infos) {
            String id = one.getId().getId().toStringUtf8();
            followers.put(id, new LogStatus.Follower(matched.getOrDefault(id, -1L), one.getLastRpcElapsedTimeMs()));
        }
        return followers;
    }

    /** The status of a replica that has stopped. */
    static LogStatus ended(RaftPeerId self) {
        return new LogStatus(false, false, 0, self.toString(), Optional.empty(), List.of(), -1, Map.of());
    }
}
