package io.mobula.run.progress;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;

/**
 * The stored form of a {@link Series}. Two arrays take less space than a list of points.
 *
 * @param values one for each step
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record StoredSeries(@Field(1) long[] steps, @Field(2) double[] values) implements StandIn<Series> {
    static StoredSeries of(Series series) {
        return new StoredSeries(series.steps(), series.values());
    }

    @Override
    public Series original() {
        if (steps.length != values.length)
            throw new UnreadableRecord("it has " + values.length + " values for " + steps.length + " steps");
        var series = new Series();
        for (int i = 0; i < steps.length; i++) series.add(steps[i], values[i]);
        return series;
    }
}
