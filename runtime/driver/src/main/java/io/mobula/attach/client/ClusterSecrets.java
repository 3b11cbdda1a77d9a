package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.ProjectTokens;
import io.mobula.core.control.ClusterView;
import io.mobula.link.ViewAddresses;
import io.mobula.secret.JournalSecrets;
import io.mobula.secret.ProjectSecrets;
import io.mobula.secret.RemoteSecrets;
import io.mobula.secret.SecretRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The secrets for a process of a cluster. With the cluster's token it decrypts them itself; with any other it asks a node. */
public record ClusterSecrets(Access access, Journal journal, ViewAddresses addresses) implements ProjectSecrets.Source {
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(10);
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);
    private static final Duration RETRY_LIMIT = Duration.ofMinutes(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    @Override
    public ProjectSecrets of(ProjectName project) {
        return ProjectTokens.isOfCluster(access.token())
                ? JournalSecrets.of(journal, access.token(), project)
                : new RemoteSecrets(project, this::ask);
    }

    /** Asks one node after the other, because a node may die or restart at any time. */
    private SecretRequest.Reply ask(SecretRequest request) {
        long endNanos = System.nanoTime() + RETRY_LIMIT.toNanos();
        for (int attempt = 0; ; attempt++) {
            List<ClusterView.Node> nodes = addresses.view().nodes();
            Address node = addresses.address(nodes.get(attempt % nodes.size()));
            ToDriver.Answer answer;
            try (Link link = Link.open(node, access, DIAL_LIMIT)) {
                answer = link.ask(new ToNode.AboutSecrets(request), ANSWER_LIMIT);
            } catch (ConnectionException e) {
                boolean unanswered =
                        e.code() == ErrorCode.CONNECTION_REFUSED || e.code() == ErrorCode.CONNECTION_TIMED_OUT;
                if (!unanswered || Thread.currentThread().isInterrupted() || System.nanoTime() - endNanos > 0) throw e;
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
                continue;
            }
            if (answer instanceof ToDriver.Failed failed) throw exception(failed);
            return Link.answer(ToDriver.SecretReply.class, answer, node).reply();
        }
    }

    /** The exception that the node's own store has thrown. */
    private static RuntimeException exception(ToDriver.Failed failed) {
        if (failed.code().equals(ToDriver.Failed.BAD_ARGUMENT)) return new IllegalArgumentException(failed.text());
        for (ErrorCode code : List.of(ErrorCode.SECRET_UNKNOWN, ErrorCode.SECRET_UNREADABLE))
            if (failed.code().equals(code.name())) return new ValueException(code, failed.text(), null);
        return Link.refused(failed);
    }
}
