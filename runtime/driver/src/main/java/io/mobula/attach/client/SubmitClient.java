package io.mobula.attach.client;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.error.MobulaException;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.core.id.ProcessId;
import io.mobula.submit.message.SubmitAnswer;
import io.mobula.submit.message.SubmitAsk;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * Sends requests about submitted jobs to one node, over one connection.
 *
 * <p>Thread safety: any thread. Requests are answered one after another, so use a second client while one waits for
 * output.
 */
public final class SubmitClient implements AutoCloseable {
    /** The time limit for each answer. A request for output may itself wait for a second. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private final Link link;

    private SubmitClient(Link link) {
        this.link = link;
    }

    /** @throws ConnectionException if the node does not answer in time */
    public static SubmitClient open(Address node, Access access, Duration timeout) {
        return new SubmitClient(Link.open(node, access, timeout));
    }

    /** The node at the other end. */
    public ProcessId node() {
        return link.process();
    }

    /**
     * Sends a request and waits for the answer.
     *
     * @throws JobException or {@link CodeException} if the node refuses
     * @throws ConnectionException if no answer comes; this client can then no longer be used
     */
    public SubmitAnswer ask(SubmitAsk ask) {
        ToDriver.Answer answer = link.ask(new ToNode.Submitted(ask), ANSWER_LIMIT);
        if (answer instanceof ToDriver.Failed failed) throw refused(failed);
        return Link.answer(ToDriver.Submitted.class, answer, link.node()).answer();
    }

    private static MobulaException refused(ToDriver.Failed failed) {
        Optional<ErrorCode> code = Arrays.stream(ErrorCode.values())
                .filter(known -> known.name().equals(failed.code()))
                .findFirst();
        String text = failed.text();
        String brackets = " [" + failed.code() + "]";
        String detail = text.endsWith(brackets) ? text.substring(0, text.length() - brackets.length()) : text;
        if (code.isPresent() && code.get().type() == JobException.class)
            return new JobException(code.get(), detail, null);
        if (code.isPresent() && code.get().type() == CodeException.class)
            return new CodeException(code.get(), detail, null);
        return Link.refused(failed);
    }

    @Override
    public void close() {
        link.close();
    }
}
