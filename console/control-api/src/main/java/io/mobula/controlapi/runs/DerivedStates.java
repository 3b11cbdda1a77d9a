package io.mobula.controlapi.runs;

import io.mobula.run.AttachedRuns;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunSummary;
import io.mobula.run.view.RunView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;

/**
 * The facts about runs that change without an event: a run has stopped with its program, its decider is gone, the disk
 * is full, or a full journal has deleted it.
 *
 * @param hash differs if one of these facts does
 * @param programs the open embedded programs whose end would change such a fact
 */
record DerivedStates(int hash, Set<String> programs) {
    static DerivedStates read(RunReader reader) {
        RunClient client = reader.client();
        boolean isEmbedded = client.storage().isEmbedded();
        var lists = new RunLists(reader);
        var facts = new ArrayList<String>();
        var programs = new HashSet<String>();
        for (RunIndex.Row row : reader.all()) {
            RunSummary run = row.summary();
            if (run.state().hasEnded()) continue;
            RunView view = lists.view(run);
            if (view.isOrphaned()) facts.add(run.id());
            else if (!AttachedRuns.isAttached(run)) {
                String note = view.note(client);
                if (!note.equals(run.note())) facts.add(run.id() + " " + note);
                if (isEmbedded) programs.add(run.program());
            }
        }
        if (isEmbedded) {
            var workflows = new RegisteredWorkflows(client);
            for (Registration registration : workflows.list())
                if (workflows.isStartable(registration)) programs.add(registration.program());
                else facts.add(registration.workflow());
        }
        facts.add(Long.toString(reader.unreportedDeletions()));
        return new DerivedStates(facts.hashCode(), programs);
    }
}
