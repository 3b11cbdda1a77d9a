package io.mobula.notification.lineage.exec;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;

/**
 * The position up to which the events of one run are sent. A generation lasts from the run's start, or from a retry, to its next end.
 *
 * @param records the number of records of the run's log
 * @param lastHash the hash of the last of them. A loop replaces the log by a shorter one, and then that record differs
 * @param started the number of generations whose start is sent
 * @param ended the number of generations whose end is sent
 * @param lastEndMillis the time of the latest of these ends
 */
record RunMark(long records, int lastHash, int started, int ended, long lastEndMillis) {
    byte[] toBytes() {
        var out = new RecordWriter().number(records).number(Integer.toUnsignedLong(lastHash));
        return out.number(started).number(ended).number(lastEndMillis).toBytes();
    }

    static RunMark read(byte[] header) {
        var in = new RecordReader(header);
        return new RunMark(in.number(), (int) in.number(), in.smallNumber(), in.smallNumber(), in.number());
    }
}
