package io.mobula.notification.lineage.exec;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/**
 * The position up to which the events of one run are sent. A generation lasts from the run's start, or from a retry, to its next end.
 *
 * @param records the number of records of the run's log
 * @param lastHash the hash of the last of them. A loop replaces the log by a shorter one, and then that record differs
 * @param started the number of generations whose start is sent
 * @param ended the number of generations whose end is sent
 * @param lastEndMillis the time of the latest of these ends
 */
@StoredRecord(77)
record RunMark(
        @Field(1) long records,
        @Field(2) int lastHash,
        @Field(3) int started,
        @Field(4) int ended,
        @Field(5) long lastEndMillis) {}
