package io.mobula.train;

import io.mobula.api.ObjectRef;
import io.mobula.api.spi.AddedField;
import io.mobula.train.group.ComparedState;
import io.mobula.train.progress.TimeShares;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The report of one rank, on its way to the process that called {@code fit}.
 *
 * @param value the encoded checkpoint, which stays on the rank's node until {@code fit} fetches it
 * @param time how the rank has spent its time before this report
 * @param rows the rows that the metrics may stand for, by data set; empty if the loop reads no data set
 * @param mayMove whether a node is draining, and the loop can continue from this checkpoint on other nodes
 * @param checksum that of a {@link ComparedState}, if the checkpoint of rank 0 stands for all
 */
record RankReport(
        int rank,
        long step,
        Record metrics,
        Optional<ObjectRef<byte[]>> value,
        TimeShares time,
        List<Long> rows,
        @AddedField boolean mayMove,
        @AddedField OptionalLong checksum) {
    RankReport(
            int rank, long step, Record metrics, Optional<ObjectRef<byte[]>> value, TimeShares time, List<Long> rows) {
        this(rank, step, metrics, value, time, rows, false, OptionalLong.empty());
    }
}
