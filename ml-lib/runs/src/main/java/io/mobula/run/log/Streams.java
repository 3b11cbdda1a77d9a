package io.mobula.run.log;

import io.mobula.api.spi.Journal;
import java.util.Optional;

/** The names of the journal's streams. */
public enum Streams {
    /** For each run: its summary as the header, and its ending as the only record. */
    RUN("run/"),
    /** For each recent end and deletion of a run: an entry of the {@link RunFeed}, with the summary as the header. */
    FEED("feed/"),
    /** For each run: its commands. */
    COMMANDS("commands/"),
    /** For each run: its events. */
    EVENTS("events/"),
    /** For each run of a library: the log and the slots of its {@link RunData}. For any run: marks of notifications. */
    DATA("data/"),
    /** For each sweep and training run: its progress log, which only viewers read. */
    PROGRESS("progress/"),
    /** For each workflow: the number of its latest run. */
    NUMBER("number/"),
    /** For each workflow and key: the id of the run. */
    KEY("key/"),
    /** For each workflow: its {@link ExpiredRuns} as the records. */
    EXPIRED("expired/"),
    /** For each program with a decider. The version of the stream is the decider's token. */
    DECIDER("decider/"),
    /** For each program with a decider: the ids of runs that have new commands. */
    INBOX("inbox/"),
    /** For each program and host: the host's node. */
    HOST("host/"),
    /** For each pool in use: its {@link PoolShares}. */
    POOL("pool/"),
    /** For each asset: its versions as the records, and the newest one also as the header. */
    ASSET("asset/"),
    /** For each asset, version and name of a check that came after the version: the result as the header. */
    ASSET_CHECK("asset-check/"),
    /** For each asset and name of a pin: its moves as the records, and the newest one also as the header. */
    ASSET_PIN("asset-pin/"),
    /** For each asset and key of a partition: as {@link #ASSET}. */
    PARTITION("partition/version/"),
    /** For each asset and key of a partition: as {@link #ASSET_CHECK}. */
    PARTITION_CHECK("partition/check/"),
    /** For each partitioned asset: the rule for its partitions as the header. */
    PARTITION_SET("partition/set/"),
    /** For each set of added partitions and each of its names: nothing. */
    PARTITION_NAME("partition/name/"),
    /** For each registered workflow that produces assets: their recipes as the only record. */
    RECIPES("recipes/"),
    /** For each refresh: its progress as the header; its request, and then each ended job, as the records. */
    REFRESH("refresh/"),
    /** For each step and partition that a refresh is making: the id of the run. */
    REFRESH_CLAIM("refresh-claim/"),
    /** For each model: a record for each recorded version, from which the numbers of the versions follow. */
    MODEL("model/"),
    /**
     * For each cache key: its {@link StepCache.Expiry} as the header, and its {@link StepCache.Result} as the only record.
     * For each cached step: such a header, and the {@link StoredFingerprint} of its last result.
     */
    CACHE("cache/"),
    /** For each registered workflow: its {@link Registration} as the header and first record, its fingerprint, and last its code. */
    WORKFLOW("workflow/"),
    /** For each workflow and number of a version: as {@link #WORKFLOW}, with its files and recipes before the code. */
    WORKFLOW_VERSION("workflow-version/"),
    /** For each workflow: the highest number that a version has had. */
    VERSION_NUMBER("version-number/"),
    /** For each kind and name of a definition that a source owns: its claim as the header. */
    CLAIM("claim/"),
    /** For each workflow of a file that was pruned or unregistered: its last claim as the header. */
    FORMER_CLAIM("former-claim/"),
    /** For each kind and name of a trigger, live backfill or notification. Control nodes know this prefix. */
    DUTY("duty/"),
    /** For each trigger: its waiting causes, and the files and requests that it has seen. */
    TRIGGER_DATA("trigger/"),
    /** For each backfill: its progress as the header, and its definition as the only record unless a refresh does its work. */
    BACKFILL("backfill/"),
    /** For each workflow and webhook or watched folder that starts it: the workflow's name. Its decider does not retire. */
    STANDBY("standby/"),
    /** For each notification and number: an event that is not delivered yet, as the header. */
    UNSENT("unsent/"),
    /** For each setting: its value. */
    SETTING("setting/");

    /** Has the name by which stores know this journal. */
    public static final String JOURNAL_ID = SETTING.of("journal-id");

    private final String prefix;

    Streams(String prefix) {
        this.prefix = prefix;
    }

    public String of(String... parts) {
        return prefix + String.join("/", parts);
    }

    /** The prefix for the runs of one workflow, or of all. Workflows with longer names may share it. */
    public String ofWorkflow(Optional<String> workflow) {
        return of(workflow.map(name -> name + "-").orElse(""));
    }

    /**
     * The prefix of the streams that name the sweeps and training runs of a run's steps. The header of each is the id of
     * one such child.
     */
    public static String children(String run) {
        return DATA.of(run, "child", "");
    }

    /** The last part of a stream's name. */
    public static String lastPart(Journal.Stream stream) {
        return stream.name().substring(stream.name().lastIndexOf('/') + 1);
    }
}
