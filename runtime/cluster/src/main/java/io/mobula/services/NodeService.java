package io.mobula.services;

import io.mobula.boot.LogLine;
import io.mobula.cli.NodeStarter;
import io.mobula.code.CommonPoolThreads;
import io.mobula.config.MobulaConfig;
import io.mobula.config.MonitoringConfig;
import io.mobula.node.NodeDaemon;
import io.mobula.output.OutputLog;
import io.mobula.system.NativeHeap;
import java.time.Duration;
import java.util.Optional;

/** Carries out {@code mobula node}. */
public final class NodeService implements NodeStarter {
    private record Daemon(NodeDaemon node) implements RunningNode {
        @Override
        public String address() {
            return node.address();
        }

        @Override
        public String identity() {
            return node.process().toString();
        }

        @Override
        public void awaitStopped() throws InterruptedException {
            node.awaitStopped();
        }

        @Override
        public void terminate(Duration grace) {
            node.terminate(grace);
        }

        @Override
        public boolean restarts() {
            return node.restarts();
        }

        @Override
        public Optional<String> declaredDead() {
            return node.declaredDead();
        }

        @Override
        public void close() {
            node.close();
        }
    }

    @Override
    public RunningNode start(MobulaConfig config, OutputLog output) {
        CommonPoolThreads.install();
        NativeHeap.keepSmall();
        if (config.monitoring().logFormat() == MonitoringConfig.LogFormat.JSON)
            LogLine.useJson(config.node().name());
        return new Daemon(NodeDaemon.start(config, output));
    }
}
