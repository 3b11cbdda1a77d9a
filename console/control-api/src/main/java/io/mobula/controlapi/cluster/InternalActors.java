package io.mobula.controlapi.cluster;

import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.watch.WatchSource.Event;
import java.util.regex.Pattern;

/** Recognizes the actors that Mobula's libraries start for themselves. Replicas and ranks run users' code, and are not among them. */
final class InternalActors {
    /** A type and, for those that have one, the name. Both are compared, because a program may use the same type name. */
    private static final Pattern TYPE_AND_NAME = Pattern.compile(
            "StepHost steps-.+|Decider decider-.+|AttachedRuns\\$Holder run-holder-.+|ReportInbox |(StepRelay\\$)?RelayedLines "
                    + "|Mailbox train .+ mailbox|TrialHost trials-.+|Starter starter .+|key shard .+");

    private InternalActors() {}

    /** Whether the event only says that such an actor has started or ended as it should. */
    static boolean isRoutine(Event event) {
        return event.severity().equals("INFO")
                && TYPE_AND_NAME
                        .matcher(event.text().replaceFirst("^actor ", ""))
                        .lookingAt();
    }

    static boolean contains(Actor actor) {
        return ActorSource.isShard(actor)
                || TYPE_AND_NAME
                        .matcher(actor.type() + " " + actor.name().orElse(""))
                        .matches();
    }
}
