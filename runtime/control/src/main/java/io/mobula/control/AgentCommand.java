package io.mobula.control;

import io.mobula.core.id.ProcessId;

/** Commands accepted by a {@link NodeAgent} and a {@link ReplicaAgent}: messages of the log's leader, and commands of the own process. */
sealed interface AgentCommand permits ToAgent, AgentCommand.Local {
    /** A command from this process; never sent over the network. */
    sealed interface Local extends AgentCommand {}

    /** The process has handled all deaths up to {@code index} (REF-7). */
    record Confirm(ProcessId process, long index) implements Local {}

    /** Stops sending confirmations for the process. */
    record Release(ProcessId process) implements Local {}

    /** Starts to follow the job of this driver or executor (CTL-20). */
    record Follow(ProcessId process) implements Local {}

    /** From now on, this node needs the deaths of all jobs (CTL-22). */
    record NeedAllDeaths() implements Local {}

    /** Sends a request to the leader until it is answered. */
    record Submit(PendingRequests.Pending pending) implements Local {}

    /** A message of a control node that came through the {@link ControlRelay} at {@code relay}. */
    record Relayed(String relay, ToAgent message) implements Local {}

    /** Timer tick: send a heartbeat, repeat unanswered requests. */
    record Beat() implements Local {}

    /** The Pekko member at {@code address} has quarantined this process: it accepts no more messages from it. That happens after the log has declared this node dead. */
    record Quarantined(String address) implements Local {}
}
