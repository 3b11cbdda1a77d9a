package io.mobula.core.control;

import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.share.Compute;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Information about the cluster for the directory, taken from the control log's state. */
record ControlClusterInfo(ControlState state, Map<ProjectName, Project> projects) implements ClusterInfo {
    @Override
    public List<Site> nodes() {
        return state.members().values().stream().map(ControlClusterInfo::site).toList();
    }

    @Override
    public List<NodeOffer> offers() {
        return state.published().view().offers();
    }

    @Override
    public Optional<Site> node(ProcessId id) {
        if (id.isExecutor() && state.executor(id).isEmpty()) return Optional.empty();
        return Optional.ofNullable(state.members().get(id.node())).map(ControlClusterInfo::site);
    }

    @Override
    public Optional<ProcessId> host(ProcessId node, ProcessId job) {
        ControlState.Member member = state.members().get(node);
        if (member == null) return Optional.empty();
        if (!member.node().keepsJobsApart()) return Optional.of(node);
        Optional<ProcessId> latest = Optional.empty();
        for (ClusterView.Executor one : state.published().jobs().executors().of(job)) {
            if (!one.process().node().equals(node) || one.isForOneBundle()) continue;
            if (latest.isEmpty() || one.process().executor() > latest.get().executor())
                latest = Optional.of(one.process());
        }
        return latest;
    }

    @Override
    public boolean takesNew(ProcessId node) {
        return state.published().view().draining(node).isEmpty();
    }

    @Override
    public JobShare jobShare(ProcessId job) {
        return state.job(job).map(Job::jobShare).orElse(JobShare.USUAL);
    }

    @Override
    public Compute quota(ProjectName name) {
        Project project = projects.get(name);
        return project == null ? Compute.UNLIMITED : Compute.of(project.quota());
    }

    @Override
    public boolean lives(ProcessId process) {
        return state.status(process) == ControlState.ProcessStatus.ALIVE;
    }

    private static Site site(ControlState.Member member) {
        ClusterView.Node node = member.node();
        return new Site(node.process(), node.name(), node.capacity());
    }
}
