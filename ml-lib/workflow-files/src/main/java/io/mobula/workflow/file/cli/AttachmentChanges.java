package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The triggers and notifications to set and to remove, so that a workflow has those of its file. Those with other names
 * than a file gives are left alone.
 *
 * @param lines the changes in words
 */
record AttachmentChanges(List<Attachment> toSet, List<Attachment> toRemove, List<String> lines) {
    /** @param existing all attachments of the project, by their titles */
    static AttachmentChanges of(String workflow, List<Attachment> ofFile, SortedMap<String, Attachment> existing) {
        var stored = new TreeMap<>(existing);
        var changes = new AttachmentChanges(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Attachment wanted : ofFile) {
            Attachment old = stored.remove(title(wanted));
            if (wanted.equals(old)) continue;
            changes.toSet.add(wanted);
            changes.lines.add((old == null ? addition(wanted) : change(old, wanted))
                    + (firesAtOnce(wanted, old)
                            ? "; its time has passed, so it fires at once unless it is paused"
                            : ""));
        }
        for (Attachment old : stored.values())
            if (old.workflow().equals(workflow) && old.isOfFile()) {
                changes.toRemove.add(old);
                changes.lines.add("- " + title(old));
            }
        return changes;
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
        return "~ " + title(wanted) + ": " + old.text() + owner + " -> " + wanted.text();
    }

    /** @param audit gets the operation and the subject of each change */
    void apply(Mobula mobula, BiConsumer<String, String> audit) {
        for (Attachment one : toSet) {
            one.set(mobula);
            audit.accept("set" + one.kind(), one.name());
        }
        for (Attachment one : toRemove) {
            one.remove(mobula);
            audit.accept("remove" + one.kind(), one.name());
        }
    }
}
