package io.mobula.node;

import io.mobula.access.Confinement.Rights;
import io.mobula.api.spi.system.Account;
import io.mobula.attach.message.ExecutorRegistration;
import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.output.JobOutputId;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Gives executors their commands, folders and assignments. Any thread may call it. */
final class ExecutorSetup {
    private static final Logger LOG = LazyLogger.of(JobExecutors.class);

    private final JobExecutors.Node node;
    private @Nullable ExecutorCommand command;
    private int started;

    ExecutorSetup(JobExecutors.Node node) {
        this.node = node;
    }

    void sweepFolders() {
        try {
            ExecutorFolder.sweep(node.config().node().dataDir());
        } catch (IOException left) {
            LOG.warn("Could not delete the files of earlier executors: {}", left.toString());
        }
    }

    synchronized ExecutorCommand command() {
        ExecutorCommand known = command;
        if (known == null) command = known = ExecutorCommand.here(node.config());
        return known;
    }

    ExecutorCommand command(Rights rights) {
        return command().as(rights.account());
    }

    synchronized ExecutorFolder nextFolder() {
        return ExecutorFolder.of(node.config().node().dataDir(), ++started);
    }

    Assignment assignment(ProcessId job, Rights rights) {
        int output = node.outputs().reserveFolder(job.toString());
        Optional<Account> account = rights.account();
        account.ifPresent(
                owner -> AccountFolders.giveOutput(node.config(), new JobOutputId(job.toString(), output), owner));
        // Only the node's account may use its Unix socket.
        Address address = account.isEmpty()
                ? node.address()
                : Address.Tcp.parse(node.description().address());
        return new Assignment(job, address, UUID.randomUUID().toString(), output, rights.key());
    }

    ClusterView.Node describe(ProcessId self, ExecutorHandle handle, ExecutorRegistration who) {
        NodeDescription here = node.description();
        return new ClusterView.Node(
                self,
                here.name(),
                here.host(),
                handle.assignment.project().map(project -> project + "@").orElse("") + who.address(),
                who.unixSocket(),
                handle.bundle == null ? here.capacity() : Demand.NONE,
                false,
                who.pid());
    }

    void takeOutput(ExecutorHandle handle) {
        try {
            node.outputs().releaseFolder(handle.job.toString(), handle.assignment.outputNumber());
        } catch (IOException unreadable) {
            LOG.warn("Could not scan the stored output of earlier jobs: {}", unreadable.toString());
        }
    }
}
