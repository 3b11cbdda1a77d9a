package io.mobula.services;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.attach.client.StatusAnswers;
import io.mobula.attach.client.StatusAnswers.Report;
import io.mobula.attach.client.StatusClient;
import io.mobula.attach.client.SubmitClient;
import io.mobula.attach.message.NodeStatus;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.cli.job.JobList;
import io.mobula.cli.job.JobNames;
import io.mobula.cli.job.JobService;
import io.mobula.cli.job.ShellRequest;
import io.mobula.cli.job.SubmitRequest;
import io.mobula.cli.job.Target;
import io.mobula.code.ClassVersion;
import io.mobula.code.ShippedCode;
import io.mobula.core.control.ClusterView;
import io.mobula.driver.ConnectTarget;
import io.mobula.report.Job;
import io.mobula.submit.ProgramJar;
import io.mobula.submit.message.Submission;
import io.mobula.submit.message.SubmitAnswer;
import io.mobula.submit.message.SubmitAnswer.Listed;
import io.mobula.submit.message.SubmitAsk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Carries out {@code mobula submit}, {@code jobs}, {@code stop} and {@code logs}. */
public final class JobsService implements JobService {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public JobList jobs(Target target) {
        Access access = Accesses.of(target);
        StatusAnswers status = StatusClient.status(NodeChoice.of(target), access, TIMEOUT);
        var jobs = new ArrayList<Job>();
        var nodes = new ArrayList<JobList.Node>();
        var silent = new ArrayList<String>();
        for (Report report : status.nodes()) {
            ClusterView.Node node = report.node();
            nodes.add(new JobList.Node(node.name(), node.address()));
            switch (report) {
                case Report.NotAnswering _ -> silent.add(node.name());
                case Report.Answered(ClusterView.Node _, NodeStatus figures) -> {
                    try {
                        jobs.addAll(JobRows.of(node, submitted(node, access), figures.drivers()));
                    } catch (ConnectionException away) {
                        silent.add(node.name());
                    }
                }
            }
        }
        jobs.sort(Comparator.comparingLong(Job::sinceEpochMillis).reversed());
        return new JobList(jobs, nodes, silent);
    }

    private static List<Listed> submitted(ClusterView.Node node, Access access) {
        try (SubmitClient client = SubmitClient.open(ConnectTarget.parse(node.address()), access, TIMEOUT)) {
            return list(client.ask(new SubmitAsk.List()));
        }
    }

    private static List<Listed> list(SubmitAnswer answer) {
        return switch (answer) {
            case SubmitAnswer.Jobs(List<Listed> jobs) -> jobs;
            case SubmitAnswer.Missing _, SubmitAnswer.Output _ -> throw unexpected();
        };
    }

    @Override
    public Job submit(Target target, SubmitRequest request) {
        ProgramJar program = ProgramJar.inspect(request.jar(), request.classPath(), request.mainClass());
        ShippedCode code = read(program.classPath());
        var submission = new Submission(
                request.name().orElseGet(() -> nameOf(request.jar())),
                new Submission.Program(
                        program.mainClass(), request.arguments(), request.jvm().environment()),
                code.manifest(),
                code.newestClass(),
                request.jvm().heapBytes());
        return submit(target, request.jvm().node(), submission, code);
    }

    @Override
    public Job submit(Target target, ShellRequest request) {
        ShippedCode files = read(request.workingDirectory().stream().toList());
        var shell = new Submission.Shell(
                request.command(), request.environment(), request.submissionId(), request.metadata());
        var submission =
                new Submission(request.name(), shell, files.manifest(), ClassVersion.NONE, OptionalLong.empty());
        return submit(target, Optional.empty(), submission, files);
    }

    private static Job submit(Target target, Optional<String> nodeName, Submission submission, ShippedCode code) {
        Access access = Accesses.of(target);
        Address first = NodeChoice.of(target);
        StatusClient.Entry status = StatusClient.enter(first, access, TIMEOUT);
        ClusterView.Node node = node(status, nodeName, first, access);
        Listed listed = new Submitter(ConnectTarget.parse(node.address()), status.cluster(), access)
                .submit(submission, code, TIMEOUT);
        return listed.job().at(node.name(), node.address(), Optional.empty());
    }

    private static ShippedCode read(List<Path> files) {
        try {
            return ShippedCode.of(files);
        } catch (IOException e) {
            throw new CodeException(
                    ErrorCode.CLASS_NOT_SHIPPED,
                    "The program's class path cannot be read: " + e.getMessage() + ". Check its entries",
                    e);
        }
    }

    /** A job name made from the jar's file name, with other characters replaced. */
    static String nameOf(Path jar) {
        String name = jar.toAbsolutePath().normalize().getFileName().toString().replaceFirst("\\.jar$", "");
        return JobNames.from(name);
    }

    /** The node named in the request, or else the node that was contacted. */
    private static ClusterView.Node node(
            StatusClient.Entry status, Optional<String> nodeName, Address asked, Access access) {
        List<ClusterView.Node> nodes = status.view().nodes();
        if (nodeName.isPresent()) {
            String name = nodeName.get();
            return nodes.stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new JobException(
                            ErrorCode.JOB_REFUSED,
                            "The cluster has no node %s: it has %s. Name one of these with --node"
                                    .formatted(
                                            name,
                                            nodes.stream()
                                                    .map(ClusterView.Node::name)
                                                    .collect(Collectors.joining(", "))),
                            null));
        }
        try (SubmitClient client = SubmitClient.open(asked, access, TIMEOUT)) {
            return nodes.stream()
                    .filter(node -> node.process().equals(client.node()))
                    .findFirst()
                    .orElseThrow(() -> new JobException(
                            ErrorCode.JOB_REFUSED,
                            "Node %s at %s is not in its cluster at the moment. Submit it again, or to another node"
                                    .formatted(client.node(), asked),
                            null));
        }
    }

    @Override
    public Job job(Target node, String id) {
        try (SubmitClient client = client(node)) {
            return list(client.ask(new SubmitAsk.List())).stream()
                    .map(Listed::job)
                    .filter(job -> job.id().equals(id))
                    .findFirst()
                    .map(job -> job.at("", node.address(), Optional.empty()))
                    .orElseThrow(() -> new JobException(
                            ErrorCode.JOB_UNKNOWN,
                            "The node at %s no longer has job %s. `mobula jobs --all` lists the jobs that are kept"
                                    .formatted(node, id),
                            null));
        }
    }

    @Override
    public Job stop(Target node, String id) {
        try (SubmitClient client = client(node)) {
            return list(client.ask(new SubmitAsk.Stop(id))).getFirst().job().at("", node.address(), Optional.empty());
        }
    }

    @Override
    public void delete(Target node, String id) {
        try (SubmitClient client = client(node)) {
            client.ask(new SubmitAsk.Delete(id));
        }
    }

    @Override
    public Output open(Target node, Source source) {
        return new RemoteOutputReader(client(node), source);
    }

    private static SubmitClient client(Target node) {
        return SubmitClient.open(ConnectTarget.parse(node.address()), Accesses.of(node), TIMEOUT);
    }

    static ConnectionException unexpected() {
        return new ConnectionException(
                ErrorCode.FRAME_INVALID,
                "The node sent an answer of the wrong kind. Use the same release on both sides",
                null);
    }
}
