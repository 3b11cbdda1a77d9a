package io.mobula.workflow.io;

import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.partition.StepPartitions;
import io.mobula.workflow.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Map;

/** Tells the program of a command which partition its step makes, and which ones it reads. */
final class PartitionVariables {
    private static final String KEY = "MOBULA_PARTITION";

    private PartitionVariables() {}

    /** @param folder takes the list of the inputs, which may be too long for a variable */
    static void set(Map<String, String> variables, Path folder) throws IOException {
        variables.keySet().removeIf(name -> name.startsWith(KEY)); // this process may itself be such a program
        StepPartitions step =
                ArtifactTracker.find().map(ArtifactTracker::partitions).orElse(StepPartitions.NONE);
        if (step.own().isPresent()) {
            Partition own = Partition.current();
            variables.put(KEY, own.key());
            if (own.isPeriod()) {
                variables.put(KEY + "_START", text(own.start()));
                variables.put(KEY + "_END", text(own.end()));
            }
        }
        if (step.own().isEmpty() && step.inputs().isEmpty()) return;
        var lines = new ArrayList<String>();
        step.inputs()
                .forEach((asset, keys) ->
                        keys.forEach((key, version) -> lines.add(String.join("\t", asset, key, version))));
        variables.put(
                KEY + "_INPUTS",
                Files.write(folder.resolve("partitions"), lines).toString());
    }

    private static String text(ZonedDateTime time) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
    }
}
