package io.mobula.control.log;

import io.mobula.control.log.JournalMembers.Report;
import io.mobula.core.control.Replica;
import io.mobula.core.control.ReplicaRules;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.GroupListReply;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;

/**
 * Inspects and changes the journal's Raft group on any replica of the control log, through Ratis' own administration
 * requests. Thread safety: any thread; the methods block.
 */
final class JournalAdmin implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(JournalAdmin.class);
    private static final TimeDuration ANSWER_LIMIT = TimeDuration.valueOf(2, TimeUnit.SECONDS);

    private final RaftServer server;
    private final RaftGroupId controlGroup;
    private final LogSettings settings;
    private final ClientId caller = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final Map<Replica, RaftClient> clients = new ConcurrentHashMap<>();

    JournalAdmin(RaftServer server, RaftGroupId controlGroup, LogSettings settings) {
        this.server = server;
        this.controlGroup = controlGroup;
        this.settings = settings;
    }

    /** The reports of these replicas, and of the members that they name, by id. */
    Map<String, Report> survey(Set<Replica> replicas) {
        var reports = new ConcurrentHashMap<String, Report>();
        collect(replicas, reports);
        var named = new HashSet<Replica>();
        for (Report report : reports.values())
            if (report instanceof JournalMembers.Present present) named.addAll(present.members());
        named.removeIf(member -> reports.containsKey(member.id()));
        collect(named, reports);
        for (Replica former : clients.keySet()) if (!reports.containsKey(former.id())) disconnect(former);
        return reports;
    }

    private void collect(Set<Replica> replicas, Map<String, Report> reports) {
        try (var threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().inheritInheritableThreadLocals(false).factory())) {
            // A replica that has moved is asked at both addresses.
            for (Replica replica : replicas)
                threads.execute(() -> reports.merge(
                        replica.id(),
                        report(replica),
                        (one, other) -> one instanceof JournalMembers.Silent ? other : one));
        }
    }

    private Report report(Replica replica) {
        try {
            boolean present = hasGroup(replica);
            var info = (GroupInfoReply) send(
                    replica,
                    new GroupInfoRequest(
                            caller, id(replica), present ? JournalGroup.ID : controlGroup, calls.incrementAndGet()));
            // The successor of an emptied replica answers at the same address.
            if (!info.getRoleInfoProto().getSelf().getId().toStringUtf8().equals(replica.id()))
                return new JournalMembers.Silent();
            return present ? present(info, replica) : new JournalMembers.Absent();
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} did not report on the journal: {}", replica, e.toString());
            return new JournalMembers.Silent();
        }
    }

    private static Report present(GroupInfoReply info, Replica asked) {
        RaftProtos.RaftConfigurationProto conf = info.getConf().orElseThrow();
        var members = new HashSet<Replica>();
        for (var peers : List.of(conf.getPeersList(), conf.getOldPeersList()))
            peers.forEach(peer -> members.add(RatisPeers.replica(ProtoUtils.toRaftPeer(peer))));
        // A new member is a follower before it is in the configuration.
        boolean changing = conf.getOldPeersCount() > 0
                || info.getRoleInfoProto().getLeaderInfo().getFollowerInfoCount() >= members.size();
        return new JournalMembers.Present(
                Set.copyOf(ReplicaRules.atPresentAddress(List.copyOf(members), asked)),
                info.getLogInfoProto().hasLastEntry() || info.getLogInfoProto().hasLastSnapshot(),
                info.getRoleInfoProto().getRole() == RaftProtos.RaftPeerRole.LEADER && !changing);
    }

    private boolean hasGroup(Replica replica) throws IOException {
        var groups = (GroupListReply)
                send(replica, new GroupListRequest(caller, id(replica), controlGroup, calls.incrementAndGet()));
        return groups.getGroupIds().contains(JournalGroup.ID);
    }

    /** Opens the group, after closing it if it is open. Members in the replica's own log override these. */
    void open(Replica replica, Set<Replica> members) throws IOException {
        if (hasGroup(replica))
            send(
                    replica,
                    GroupManagementRequest.newRemove(
                            caller, id(replica), calls.incrementAndGet(), JournalGroup.ID, false, false));
        send(
                replica,
                GroupManagementRequest.newAdd(
                        caller,
                        id(replica),
                        calls.incrementAndGet(),
                        RaftGroup.valueOf(JournalGroup.ID, peers(members)),
                        false));
    }

    /** A change that outlasts the time limit of the request goes on at the leader. */
    void change(JournalMembers.Change change) throws IOException {
        var arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(peers(change.from()))
                .setServersInNewConf(peers(change.to()))
                .build();
        send(
                change.leader(),
                new SetConfigurationRequest(
                        caller, id(change.leader()), JournalGroup.ID, calls.incrementAndGet(), arguments));
    }

    private RaftClientReply send(Replica replica, RaftClientRequest request) throws IOException {
        RaftClientReply reply;
        try {
            reply = id(replica).equals(server.getId())
                    ? sendHere(request)
                    : clients.computeIfAbsent(replica, this::connect)
                            .getClientRpc()
                            .sendRequest(request);
        } catch (IOException | RuntimeException e) {
            disconnect(replica); // gRPC would wait longer and longer before it connects again
            throw new IOException(
                    replica.contact() + " did not carry out a request about the journal: " + e.getMessage(), e);
        }
        if (!reply.isSuccess())
            throw new IOException(replica.contact() + " refused a request about the journal: " + reply.getException());
        return reply;
    }

    private RaftClientReply sendHere(RaftClientRequest request) throws IOException {
        return switch (request) {
            case GroupListRequest list -> server.getGroupList(list);
            case GroupInfoRequest info -> server.getGroupInfo(info);
            case GroupManagementRequest management -> server.groupManagement(management);
            default ->
                server.setConfigurationAsync((SetConfigurationRequest) request)
                        .copy()
                        .orTimeout(ANSWER_LIMIT.getDuration(), ANSWER_LIMIT.getUnit())
                        .join();
        };
    }

    private RaftClient connect(Replica replica) {
        var properties = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, ANSWER_LIMIT);
        // Not RatisPeers.peer, whose address for clients is the Pekko address.
        RaftPeer peer = RaftPeer.newBuilder()
                .setId(replica.id())
                .setAddress(replica.address())
                .build();
        return RaftClient.newBuilder()
                .setProperties(properties)
                .setParameters(RatisTls.parameters(settings.tls()))
                .setRaftGroup(RaftGroup.valueOf(JournalGroup.ID, peer))
                .build();
    }

    /** Closes the client in the background, because that may take seconds. */
    private void disconnect(Replica replica) {
        RaftClient client = clients.remove(replica);
        if (client == null) return;
        Thread.ofVirtual().inheritInheritableThreadLocals(false).start(() -> {
            try {
                client.close();
            } catch (IOException e) {
                LOG.debug("Could not close the connection to {}", replica, e);
            }
        });
    }

    private static RaftPeerId id(Replica replica) {
        return RaftPeerId.valueOf(replica.id());
    }

    private static List<RaftPeer> peers(Set<Replica> replicas) {
        return replicas.stream().map(RatisPeers::peer).toList();
    }

    @Override
    public void close() {
        clients.keySet().forEach(this::disconnect);
    }
}
