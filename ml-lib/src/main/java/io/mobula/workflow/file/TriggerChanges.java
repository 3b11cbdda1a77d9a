package io.mobula.workflow.file;

import io.mobula.api.spi.CommandProvider;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.file.TriggerReader.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The triggers to set and to remove, so that a workflow has those of its file. Triggers with other names than a file
 * gives are left alone.
 *
 * @param lines the changes in words
 */
record TriggerChanges(String workflow, List<Declared> toSet, List<String> toRemove, List<String> lines) {
    static TriggerChanges of(FileModel file, List<TriggerStatus> existing) {
        var stored = new TreeMap<String, TriggerStatus>();
        existing.forEach(status -> stored.put(status.name(), status));
        var changes = new TriggerChanges(file.name(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Declared wanted : file.triggers()) {
            TriggerStatus old = stored.remove(wanted.trigger().name());
            boolean isOurs = old != null && old.workflow().equals(file.name());
            if (isOurs && wanted.equals(new Declared(old.trigger(), old.inputJson()))) continue;
            String before = old == null
                    ? ""
                    : text(old.trigger(), old.inputJson()) + (isOurs ? "" : "; starts " + old.workflow()) + " -> ";
            changes.toSet.add(wanted);
            changes.lines.add((old == null ? "+" : "~") + " trigger "
                    + wanted.trigger().name() + ": " + before + text(wanted.trigger(), wanted.inputJson()));
        }
        for (TriggerStatus old : stored.values())
            if (old.workflow().equals(file.name()) && old.name().startsWith(TriggerReader.prefix(file.name()))) {
                changes.toRemove.add(old.name());
                changes.lines.add("- trigger " + old.name());
            }
        return changes;
    }

    private static String text(Trigger trigger, Optional<String> inputJson) {
        return trigger.description() + "; " + trigger.options()
                + inputJson
                        .filter(json -> !json.equals("{}"))
                        .map(json -> "; input " + json)
                        .orElse("");
    }

    void apply(CommandProvider.Terminal terminal) {
        Triggers triggers = Triggers.on(terminal.mobula());
        for (Declared one : toSet) {
            triggers.setJson(one.trigger(), workflow, one.inputJson());
            terminal.recordChange("setTrigger", one.trigger().name());
        }
        for (String name : toRemove) {
            triggers.remove(name);
            terminal.recordChange("removeTrigger", name);
        }
    }
}
