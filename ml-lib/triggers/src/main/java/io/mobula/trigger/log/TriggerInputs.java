package io.mobula.trigger.log;

import io.mobula.run.asset.ScheduledInputs;
import io.mobula.run.exec.JsonInput;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the inputs of the schedules. A trigger for a stale asset counts too, if it has an input of its own. */
public final class TriggerInputs implements ScheduledInputs {
    /**
     * The facts of a trigger that the rule needs.
     *
     * @param kind see {@link Source#kind}
     */
    public record Given(String kind, Optional<String> inputJson) {
        private boolean counts() {
            return kind.equals("schedule") || (kind.equals("stale") && inputJson.isPresent());
        }
    }

    /** The distinct inputs that the triggers of one workflow give, sorted. Empty if none of these triggers counts. */
    public static List<String> of(Stream<Given> triggers) {
        var inputs = new ArrayList<String>();
        triggers.filter(Given::counts)
                .map(trigger -> trigger.inputJson.orElse(NONE))
                .sorted()
                .forEachOrdered(json -> {
                    if (inputs.stream().noneMatch(other -> JsonInput.areSame(json, other))) inputs.add(json);
                });
        return inputs;
    }

    @Override
    public Map<String, List<String>> byWorkflow(RecordJournal journal) {
        var triggers = new HashMap<String, List<Given>>();
        for (StoredTrigger stored : new TriggerStore(journal).list()) {
            TriggerDefinition trigger = stored.definition();
            triggers.computeIfAbsent(trigger.workflow(), _ -> new ArrayList<>())
                    .add(new Given(trigger.source().kind(), trigger.inputJson()));
        }
        var all = new HashMap<String, List<String>>();
        triggers.forEach((workflow, its) -> all.put(workflow, of(its.stream())));
        all.values().removeIf(List::isEmpty);
        return all;
    }
}
