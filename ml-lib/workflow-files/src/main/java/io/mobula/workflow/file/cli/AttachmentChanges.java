package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.trigger.exec.TimeText;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The triggers and notifications to set and to remove, so that a workflow has those of its file. Those with other names
 * than a file gives are left alone.
 *
 * @param toRemove also has the triggers that are renamed
 * @param renames the stored triggers by their new names
 * @param lines the changes in words
 * @param losses says for each change that drops waiting work what it drops
 */
record AttachmentChanges(
        List<Attachment> toSet,
        List<Attachment> toRemove,
        SortedMap<String, AttachedTrigger> renames,
        List<String> lines,
        List<String> losses) {
    /** @param existing all attachments of the project, by their titles */
    static AttachmentChanges of(
            String workflow, List<Attachment> ofFile, SortedMap<String, Attachment> existing, Mobula mobula) {
        var others = new TreeMap<>(existing);
        ofFile.forEach(wanted -> others.remove(title(wanted)));
        List<Attachment> gone = others.values().stream()
                .filter(old -> old.workflow().equals(workflow) && old.isOfFile())
                .toList();
        List<Attachment> toSet = ofFile.stream()
                .filter(wanted -> !wanted.equals(existing.get(title(wanted))))
                .toList();
        List<Attachment> added = toSet.stream()
                .filter(wanted -> !existing.containsKey(title(wanted)))
                .toList();
        var changes = new AttachmentChanges(
                toSet, gone, TriggerRenames.find(gone, added), new ArrayList<>(), new ArrayList<>());
        for (Attachment wanted : toSet) {
            Attachment old = existing.get(title(wanted));
            if (old == null && wanted instanceof AttachedTrigger) old = changes.renames.get(wanted.name());
            changes.lines.add((old == null ? addition(wanted) : change(old, wanted))
                    + (firesAtOnce(wanted, old)
                            ? "; its time has passed, so it fires at once unless it is paused"
                            : ""));
            if (wanted instanceof AttachedTrigger after)
                Triggers.on(mobula)
                        .filesSkippedBy((old == null ? wanted : old).name(), after.trigger())
                        .ifPresent(text -> changes.lines.add("    " + text));
            if (old instanceof AttachedTrigger before && wanted instanceof AttachedTrigger after)
                changes.addEffects(before, after, Triggers.on(mobula));
        }
        for (Attachment old : changes.removed()) {
            boolean isPaused = old instanceof AttachedTrigger
                    && Triggers.on(mobula).status(old.name()).paused();
            changes.lines.add(
                    "- " + title(old) + (isPaused ? "; it is paused, and no other trigger inherits the pause" : ""));
            changes.addLoss("Removing", old, old.waitingWork(mobula));
        }
        return changes;
    }

    List<Attachment> removed() {
        return toRemove.stream().filter(old -> !renames.containsValue(old)).toList();
    }

    private void addEffects(AttachedTrigger old, AttachedTrigger wanted, Triggers triggers) {
        if (!old.name().equals(wanted.name()) && wanted.trigger().kind().equals("webhook"))
            lines.add("    its address changes with its name");
        if (triggers.status(old.name()).paused()) lines.add("    stays paused");
        else if (!wanted.hasEventsOf(old))
            nextTime(old.trigger(), wanted.trigger()).ifPresent(lines::add);
        List<String> dropped = triggers.droppedBy(old.name(), wanted.trigger());
        List<String> waiting = triggers.waitingWork(old.name());
        if (dropped.isEmpty() && !waiting.isEmpty()) lines.add("    keeps " + String.join(" and ", waiting));
        addLoss("Changing", old, dropped);
    }

    /** A schedule that moves across the present skips a date, or gives it a second run. */
    private static Optional<String> nextTime(Trigger old, Trigger wanted) {
        Instant now = Instant.now();
        List<Instant> before = old.timesAfter(now, 1);
        List<Instant> after = wanted.timesAfter(now, 1);
        if (before.isEmpty() || after.isEmpty() || before.equals(after)) return Optional.empty();
        return Optional.of("    fires next at %s, instead of %s"
                .formatted(TimeText.of(after.getFirst(), wanted.zone()), TimeText.of(before.getFirst(), old.zone())));
    }

    private void addLoss(String action, Attachment old, List<String> work) {
        if (work.isEmpty()) return;
        lines.add("    drops " + String.join(" and ", work));
        losses.add("%s the %s would drop %s. Let that work finish first, or add --drop-waiting"
                .formatted(action, title(old), String.join(" and ", work)));
    }

    static String title(Attachment one) {
        return one.kind().toLowerCase(Locale.ROOT) + " " + one.name();
    }

    private static boolean firesAtOnce(Attachment wanted, @Nullable Attachment old) {
        return wanted instanceof AttachedTrigger trigger
                && trigger.isPast()
                && !(old instanceof AttachedTrigger stored && stored.hasEventsOf(trigger));
    }

    private static String addition(Attachment wanted) {
        boolean isPaused =
                wanted instanceof AttachedTrigger attached && attached.trigger().startsPaused();
        return "+ " + title(wanted) + ": " + wanted.text() + (isPaused ? "; paused" : "");
    }

    private static String change(Attachment old, Attachment wanted) {
        String owner = old.workflow().equals(wanted.workflow()) ? "" : "; not of this workflow";
        String name = old.name().equals(wanted.name()) ? title(wanted) : title(old) + " is renamed to " + wanted.name();
        if (old.text().equals(wanted.text()) && owner.isEmpty() && !old.name().equals(wanted.name()))
            return "~ " + name;
        return "~ " + name + ": " + old.text() + owner + " -> " + wanted.text();
    }

    /** Comes before {@link #apply} of all files, so that a deadline finds its renamed schedule. */
    void rename(Mobula mobula, BiConsumer<String, String> audit) {
        renames.forEach((name, old) -> {
            Triggers.on(mobula).rename(old.name(), name);
            audit.accept("renameTrigger", old.name() + " -> " + name);
        });
    }

    /** @param audit gets the operation and the subject of each change */
    void apply(Mobula mobula, boolean dropsWaiting, BiConsumer<String, String> audit) {
        for (Attachment one : toSet) {
            one.set(mobula, dropsWaiting);
            audit.accept("set" + one.kind(), one.name());
        }
        for (Attachment one : removed()) {
            one.remove(mobula, dropsWaiting);
            audit.accept("remove" + one.kind(), one.name());
        }
    }
}
