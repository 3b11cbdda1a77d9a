package io.mobula.control.log;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;

/**
 * Ratis' gRPC transport with one change: a {@linkplain FollowerRanking spare} follower of the journal gets its entries in
 * groups (JRN-14). The messages are those of plain gRPC.
 */
final class PacedGrpc implements RpcType {
    /** The time between two messages to a spare follower. A write waits at most this long for another follower that stalls. */
    private static final Duration SPARE_PAUSE = Duration.ofMillis(20);

    /** Ratis creates its own instance from this name. */
    @Override
    public String name() {
        return PacedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        var ranking = new FollowerRanking<LogAppender>();
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division group, LeaderState leader, FollowerInfo follower) {
                return group.getMemberId().getGroupId().equals(JournalGroup.ID)
                        ? new PacedAppender(group, leader, follower, ranking)
                        : super.newLogAppender(group, leader, follower);
            }
        };
    }

    private static final class PacedAppender extends GrpcLogAppender {
        private final FollowerRanking<LogAppender> ranking;
        private final SendSignal signal = new SendSignal(toString(), this::pauseLeftNanos);

        PacedAppender(
                RaftServer.Division group,
                LeaderState leader,
                FollowerInfo follower,
                FollowerRanking<LogAppender> ranking) {
            super(group, leader, follower);
            this.ranking = ranking;
            ranking.add(this);
        }

        /** Ratis signals after each new entry, and after each answer of the follower. */
        @Override
        public AwaitForSignal getEventAwaitForSignal() {
            return signal;
        }

        private long pauseLeftNanos() {
            if (!ranking.rank(this, getFollower().getMatchIndex())) return 0;
            return SPARE_PAUSE.toNanos()
                    - getFollower().getLastRpcSendTime().elapsedTime().toLong(TimeUnit.NANOSECONDS);
        }

        @Override
        public CompletableFuture<LifeCycle.State> stopAsync() {
            ranking.remove(this);
            return super.stopAsync();
        }
    }
}
