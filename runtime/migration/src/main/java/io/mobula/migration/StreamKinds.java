package io.mobula.migration;

import io.mobula.api.spi.ProjectJournal;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the kinds of a stream's header and records by its name, because the positional formats did not store them.
 *
 * @param folder the first part of the name, without the project
 * @param rest the name after that part and its slash
 */
record StreamKinds(String folder, String rest) {
    private static final String HISTORY = ProjectJournal.CLUSTER_FOLDER + "history/";
    private static final String UPLOADS = "ray/packages/";

    private static final Set<String> FOLDERS = Set.of("""
            run feed commands events data progress number key expired decider inbox host pool asset asset-check asset-pin
            partition recipes refresh refresh-claim model cache workflow workflow-version version-number claim
            former-claim duty trigger backfill standby unsent setting""".split("\\s"));

    /** Empty for a stream of the runtime. Those have other formats, which may begin with any byte. */
    static Optional<StreamKinds> of(String stream) {
        if (stream.startsWith(HISTORY)) return Optional.of(new StreamKinds(HISTORY, ""));
        Optional<String> project = ProjectJournal.ownerOf(stream).map(ProjectJournal::prefix);
        if (project.isEmpty()) return Optional.empty();
        String name = stream.substring(project.get().length());
        if (name.startsWith(UPLOADS)) return Optional.of(new StreamKinds(UPLOADS, ""));
        String folder = firstPart(name);
        return FOLDERS.contains(folder) ? Optional.of(new StreamKinds(folder, afterFirstPart(name))) : Optional.empty();
    }

    int ofHeader() {
        return switch (folder) {
            case HISTORY -> Kinds.LOAD_HOUR;
            case "run" -> Kinds.SUMMARY;
            case "feed" -> rest.endsWith("/dropped") ? Kinds.FEED_DROPPED : Kinds.SUMMARY;
            case "data" -> ofDataHeader(afterFirstPart(rest));
            case "progress" -> Kinds.PROGRESS_HEADER;
            case "number", "version-number" -> Kinds.COUNTER;
            case "key", "refresh-claim" -> Kinds.RUN_ID;
            case "decider" -> Kinds.DECIDER_STARTS;
            case "host" -> Kinds.HOST_ENTRY;
            case "pool" -> Kinds.POOL_SHARES;
            case "asset" -> Kinds.ASSET_VERSION;
            case "asset-check" -> Kinds.CHECK_RESULT;
            case "asset-pin" -> Kinds.PIN;
            case "partition" -> ofPartition();
            case "refresh" -> Kinds.REFRESH;
            case "cache" -> Kinds.CACHE_EXPIRY;
            case "workflow", "workflow-version" -> Kinds.REGISTRATION;
            case "claim", "former-claim" -> Kinds.CLAIM;
            case "duty" -> ofDuty();
            case "trigger" -> ofTriggerHeader();
            case "backfill" -> Kinds.BACKFILL;
            case "standby" -> Kinds.STANDBY;
            case "unsent" -> Kinds.NOTICE;
            case "setting" -> ofSetting();
            default -> Kinds.UNKNOWN;
        };
    }

    int ofRecord(int index, byte[] record) {
        return switch (folder) {
            case UPLOADS -> Kinds.VALUE;
            case "run" -> Kinds.ENDING;
            case "feed", "commands" -> Kinds.COMMAND;
            case "events" -> Kinds.EVENT_BATCH;
            case "data" -> ofSlot(afterFirstPart(rest));
            case "progress" -> byLibrary(Kinds.SWEEP_UPDATE, Kinds.TRAIN_UPDATE);
            case "inbox" -> Kinds.RUN_ID;
            case "asset" -> Kinds.ASSET_VERSION;
            case "asset-pin" -> Kinds.PIN;
            case "partition" -> ofPartition();
            case "recipes" -> Kinds.RECIPES;
            case "refresh" -> index == 0 ? Kinds.REFRESH_REQUEST : Kinds.JOB_END;
            case "model" -> Kinds.MODEL_VERSION;
            case "cache" -> rest.startsWith("step-") ? Kinds.FINGERPRINT : Kinds.CACHE_RESULT;
            case "workflow", "workflow-version" -> ofWorkflow(index, record);
            case "trigger" -> ofTriggerRecord();
            case "backfill" -> Kinds.BACKFILL_PLAN;
            default -> Kinds.UNKNOWN;
        };
    }

    /** The kind of the entries within the envelopes of a run's log. */
    int ofEntry() {
        return byLibrary(Kinds.SWEEP_ENTRY, Kinds.TRAIN_ENTRY);
    }

    private int byLibrary(int ofSweep, int ofTraining) {
        if (rest.startsWith("sweep.")) return ofSweep;
        return rest.startsWith("train.") ? ofTraining : Kinds.UNKNOWN;
    }

    private static int ofDataHeader(String slot) {
        if (slot.startsWith("child/")) return Kinds.RUN_ID;
        return slot.equals("notified/openlineage") ? Kinds.LINEAGE_MARK : Kinds.UNKNOWN;
    }

    private static int ofSlot(String slot) {
        return switch (firstPart(slot)) {
            case "" -> Kinds.ENVELOPE;
            case "copied-events" -> Kinds.VALUE;
            case "checkpoint" -> Kinds.CHECKPOINT;
            case "host" -> Kinds.HOST_SLOT;
            case "plan", "reached-limits", "given-up" -> Kinds.ONE_VALUE;
            default -> Kinds.UNKNOWN;
        };
    }

    /** The first registrations had no fingerprint, so their second record is the command with the mark 2. */
    private int ofWorkflow(int index, byte[] record) {
        if (index == 0) return Kinds.REGISTRATION;
        if (index == 1) return record.length > 1 && record[1] == 2 ? Kinds.COMMAND : Kinds.VALUE;
        return index == 2 && folder.equals("workflow-version") ? Kinds.SOURCES : Kinds.COMMAND;
    }

    private int ofPartition() {
        return switch (firstPart(rest)) {
            case "version" -> Kinds.ASSET_VERSION;
            case "check" -> Kinds.CHECK_RESULT;
            case "set" -> Kinds.PARTITION_SET;
            default -> Kinds.UNKNOWN;
        };
    }

    private int ofDuty() {
        return switch (firstPart(rest)) {
            case "trigger" -> Kinds.TRIGGER;
            case "backfill" -> Kinds.DONE_BY;
            case "notification" -> Kinds.RULE;
            case "openlineage" -> Kinds.LINEAGE_TARGET;
            default -> Kinds.UNKNOWN;
        };
    }

    private int ofTriggerHeader() {
        return switch (firstPart(afterFirstPart(rest))) {
            case "since" -> Kinds.SCHEDULE_START;
            case "versions" -> Kinds.SEEN_VERSIONS;
            case "request" -> Kinds.HANDLED_REQUEST;
            case "files" -> Kinds.FILES_EDITION;
            default -> Kinds.UNKNOWN;
        };
    }

    private int ofTriggerRecord() {
        return switch (firstPart(afterFirstPart(rest))) {
            case "waiting" -> Kinds.WAITING_CAUSE;
            case "files" -> Kinds.HANDLED_FILES;
            default -> Kinds.UNKNOWN;
        };
    }

    private int ofSetting() {
        if (rest.startsWith("writing-")) return Kinds.COUNTER;
        if (rest.startsWith("store-mark-")) return Kinds.JOURNAL_ID;
        return switch (rest) {
            case "cleanup-clock" -> Kinds.CLEANUP_CLOCK;
            case "retention" -> Kinds.RETENTION;
            case "feed-entries" -> Kinds.FEED_LIMIT;
            case "refresh-number", "backfill-number" -> Kinds.COUNTER;
            case "journal-id" -> Kinds.JOURNAL_ID;
            default -> Kinds.UNKNOWN;
        };
    }

    private static String firstPart(String name) {
        int slash = name.indexOf('/');
        return slash < 0 ? name : name.substring(0, slash);
    }

    private static String afterFirstPart(String name) {
        int slash = name.indexOf('/');
        return slash < 0 ? "" : name.substring(slash + 1);
    }
}
