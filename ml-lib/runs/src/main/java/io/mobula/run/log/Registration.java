package io.mobula.run.log;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;

/**
 * A workflow that a program has stored under its name, so that others can start it.
 *
 * @param program the program whose decider executes the runs
 * @param inputType the Java type of the input, with its type arguments
 * @param exampleInput JSON text that shows the form of the input
 * @param assetCode the version of the code for each step and asset that it produces
 * @param zone the zone in which the workflow reads dates
 */
public record Registration(
        String workflow,
        String program,
        long registeredMillis,
        String inputType,
        String exampleInput,
        Map<String, String> assetCode,
        ZoneId zone) {
    public boolean takesInput() {
        return !inputType.equals(Void.class.getName());
    }

    public byte[] toBytes() {
        var out = new RecordWriter().text(workflow).text(program).number(registeredMillis);
        out.text(inputType).text(exampleInput);
        if (!zone.equals(ZoneOffset.UTC))
            return out.map(assetCode, RecordWriter::text).text(zone.getId()).toBytes();
        return (assetCode.isEmpty() ? out : out.map(assetCode, RecordWriter::text)).toBytes();
    }

    public static Registration read(byte[] record) {
        var in = new RecordReader(record);
        return new Registration(
                in.text(),
                in.text(),
                in.number(),
                in.text(),
                in.text(),
                in.hasMore() ? in.map(RecordReader::text) : Map.of(),
                in.hasMore() ? ZoneId.of(in.text()) : ZoneOffset.UTC);
    }
}
