package io.mobula.workflow.file.body;

import io.mobula.api.Fn;
import io.mobula.workflow.RunInterval;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Times;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes the value of {@code run.interval}. */
public record IntervalFields(FileZone zone) implements Fn<RunInterval, Map<String, Object>> {
    public static final Shape SHAPE = Shape.object(Map.of("start", Shape.TIME, "end", Shape.TIME));

    @Override
    public Map<String, Object> apply(RunInterval interval) {
        return new TreeMap<>(Map.of("start", inFile(interval.start()), "end", inFile(interval.end())));
    }

    private Object inFile(ZonedDateTime time) {
        return Times.value(
                time.withZoneSameInstant(zone.ofRun(Optional.of(time.getZone())).normalized()));
    }
}
