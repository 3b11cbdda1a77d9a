package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.waiting.JobNote;
import io.mobula.core.waiting.ResourceUsers;
import io.mobula.session.capacity.NodeQuestions;
import io.mobula.system.LazyLogger;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Asks nodes about the use of their resources. Each question has its own short connection, so that a late answer cannot
 * break the asking process's session.
 *
 * @param home the node that is asked for the list of jobs
 * @param status receives the waits that {@code mobula status} should show
 */
public record CapacityQuestions(
        Supplier<ClusterView> view,
        Supplier<ProcessId> home,
        Consumer<List<String>> status,
        Access access,
        Function<ClusterView.Node, Address> addresses)
        implements NodeQuestions {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Logger LOG = LazyLogger.of(CapacityQuestions.class);

    @Override
    public ResourceUsers occupants(Collection<ProcessId> nodes) {
        ResourceUsers all = ResourceUsers.NONE;
        for (ClusterView.Node node : view.get().nodes()) {
            if (!nodes.contains(node.process())) continue;
            for (ClusterView.Node process : processesOf(node)) all = all.and(occupants(process));
        }
        return all;
    }

    /** The node and its executors, of which this process may know only some. None if the node does not answer. */
    private List<ClusterView.Node> processesOf(ClusterView.Node node) {
        try {
            return StatusClient.ownView(addresses.apply(node), access, TIMEOUT).processes().stream()
                    .filter(process -> process.process().node().equals(node.process()))
                    .toList();
        } catch (ConnectionException | IllegalArgumentException e) {
            LOG.debug("{} did not list its executors: {}", node.name(), e.getMessage());
            return List.of();
        }
    }

    private ResourceUsers occupants(ClusterView.Node process) {
        try (WatchClient client = WatchClient.open(addresses.apply(process), access, TIMEOUT)) {
            if (!(client.ask(new WatchAsk.ResourceUsers()) instanceof WatchAnswer.ResourceUsers(var here)))
                return ResourceUsers.NONE;
            return ResourceUsers.of(process.process().node(), here);
        } catch (ConnectionException | IllegalArgumentException e) {
            LOG.debug("{} did not report who uses its resources: {}", process.name(), e.getMessage());
            return ResourceUsers.NONE;
        }
    }

    @Override
    public Jobs jobs() {
        for (ClusterView.Node node : view.get().nodes()) {
            if (!node.process().equals(home.get())) continue;
            try {
                DirectoryListing all = ListingClient.list(addresses.apply(node), access, TIMEOUT);
                return new Jobs(
                        all.jobs().stream()
                                .collect(Collectors.toMap(
                                        ListedJob::driver, job -> new JobNote(job.name(), job.jobShare()))),
                        all.actors().stream().filter(actor -> !actor.isDead()).toList(),
                        all.groups().stream()
                                .filter(group -> !group.isRemoved())
                                .toList());
            } catch (ConnectionException | IllegalArgumentException e) {
                LOG.debug("{} does not list the jobs: {}", node.name(), e.getMessage());
            }
        }
        return Jobs.named(Map.of());
    }

    @Override
    public void tellWaits(List<String> texts) {
        status.accept(texts);
    }
}
