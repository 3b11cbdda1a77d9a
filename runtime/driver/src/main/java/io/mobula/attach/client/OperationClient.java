package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ControlException;
import io.mobula.api.error.ErrorCode;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import java.time.Duration;

/** Sends operations for the control log to any node, for the command line. */
public final class OperationClient {
    /** Longer than a node itself waits for the control log. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(25);

    private OperationClient() {}

    /**
     * Carries out an operation and returns when it is done.
     *
     * @throws ControlException if the operation is refused, with the reason
     * @throws ConnectionException if the node does not answer; {@code CONTROL_UNAVAILABLE} if the control log does not
     */
    public static OperationAnswer.Reported operate(Address node, Access access, Operation operation, Duration timeout) {
        try (Link link = Link.open(node, access, timeout)) {
            return switch (link.ask(new ToNode.Operate(operation), ANSWER_LIMIT, ToDriver.Operated.class)
                    .answer()) {
                case OperationAnswer.Reported reported -> reported;
                case OperationAnswer.Refused(String text) ->
                    throw new ControlException(ErrorCode.CONTROL_REFUSED, text + ".", null);
            };
        }
    }
}
