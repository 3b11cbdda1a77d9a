package io.mobula.train;

import io.mobula.api.ObjectRef;
import io.mobula.train.progress.TimeShares;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The report of one rank, on its way to the process that called {@code fit}.
 *
 * @param value the encoded checkpoint, which stays on the rank's node until {@code fit} fetches it
 * @param time how the rank has spent its time before this report
 * @param rows the rows of data sets that the metrics stand for; empty if the loop reads no data set
 */
record RankReport(
        int rank, long step, Record metrics, Optional<ObjectRef<byte[]>> value, TimeShares time, OptionalLong rows) {}
