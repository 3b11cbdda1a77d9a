package io.mobula.migration;

/** The numbers of the kinds of record that have a positional format. */
final class Kinds {
    /** The place has no record in a positional format. A record with numbered fields names its kind itself. */
    static final int UNKNOWN = 0;

    static final int SUMMARY = 1;
    static final int ENDING = 2;
    static final int COMMAND = 3;
    static final int EVENT_BATCH = 4;
    static final int VALUE = 5;
    static final int RUN_ID = 6;
    static final int COUNTER = 7;
    static final int FEED_DROPPED = 8;
    static final int FEED_LIMIT = 9;
    static final int REGISTRATION = 20;
    static final int SOURCES = 21;
    static final int CLAIM = 22;
    static final int POOL_SHARES = 23;
    static final int CACHE_RESULT = 24;
    static final int CACHE_EXPIRY = 25;
    static final int RETENTION = 26;
    static final int CLEANUP_CLOCK = 27;
    static final int DECIDER_STARTS = 28;
    static final int HOST_ENTRY = 29;
    static final int CAUSE = 30;
    static final int FINGERPRINT = 31;
    static final int GATHERED = 32;
    static final int SHARED_ENTRY = 33;
    static final int ASSET_VERSION = 40;
    static final int CHECK_RESULT = 41;
    static final int PIN = 42;
    static final int PARTITION_SET = 43;
    static final int RECIPES = 44;
    static final int MODEL_VERSION = 45;
    static final int SOURCE_FILES = 46;
    static final int JOURNAL_ID = 47;
    static final int TRIGGER = 60;
    static final int WAITING_CAUSE = 61;
    static final int SCHEDULE_START = 62;
    static final int SEEN_VERSIONS = 63;
    static final int HANDLED_REQUEST = 64;
    static final int FILES_EDITION = 65;
    static final int HANDLED_FILES = 66;
    static final int STANDBY = 67;
    static final int BACKFILL = 68;
    static final int BACKFILL_PLAN = 69;
    static final int DONE_BY = 70;
    static final int REFRESH = 71;
    static final int REFRESH_REQUEST = 72;
    static final int JOB_END = 73;
    static final int RULE = 74;
    static final int NOTICE = 75;
    static final int LINEAGE_TARGET = 76;
    static final int LINEAGE_MARK = 77;
    static final int ENVELOPE = 90;
    static final int CHECKPOINT = 91;
    static final int ONE_VALUE = 92;
    static final int HOST_SLOT = 93;
    static final int PROGRESS_HEADER = 94;
    static final int SWEEP_UPDATE = 95;
    static final int TRAIN_UPDATE = 96;
    static final int SWEEP_ENTRY = 97;
    static final int TRAIN_ENTRY = 98;
    static final int LOAD_HOUR = 99;

    private Kinds() {}
}
