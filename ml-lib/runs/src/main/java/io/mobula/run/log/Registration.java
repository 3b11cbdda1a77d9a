package io.mobula.run.log;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;

/**
 * A workflow that a program has stored under its name, so that others can start it.
 *
 * @param program the program whose decider executes the runs
 * @param inputType the Java type of the input, with its type arguments
 * @param exampleInput JSON text that shows the form of the input
 * @param assetCode the version of the code for each step and asset that it produces
 * @param zone the zone in which the workflow reads dates. It is {@link ZoneOffset#UTC} if the workflow has none, which differs
 *     from the zone with the name {@code UTC}
 * @param version empty if an earlier release has registered the workflow
 */
public record Registration(
        String workflow,
        String program,
        long registeredMillis,
        String inputType,
        String exampleInput,
        Map<String, String> assetCode,
        ZoneId zone,
        Optional<Version> version) {
    /**
     * A numbered version of a workflow.
     *
     * @param hash identifies the code, the files and the metadata
     * @param source the source that has made the version
     */
    public record Version(int number, long createdMillis, String hash, Metadata metadata, Optional<String> source) {
        public Version withNumber(int other) {
            return new Version(other, createdMillis, hash, metadata, source);
        }

        private void write(RecordWriter out) {
            metadata.write(out.number(number).number(createdMillis).text(hash));
            out.optional(source, RecordWriter::text);
        }

        private static Version read(RecordReader in) {
            return new Version(
                    in.smallNumber(), in.number(), in.text(), Metadata.read(in), in.optional(RecordReader::text));
        }
    }

    public Optional<Integer> number() {
        return version.map(Version::number);
    }

    public Metadata metadata() {
        return version.map(Version::metadata).orElse(Metadata.NONE);
    }

    public Registration as(Version other, long nowMillis) {
        return new Registration(
                workflow, program, nowMillis, inputType, exampleInput, assetCode, zone, Optional.of(other));
    }

    public boolean takesInput() {
        return !inputType.equals(Void.class.getName());
    }

    public byte[] toBytes() {
        var out = new RecordWriter().text(workflow).text(program).number(registeredMillis);
        out.text(inputType).text(exampleInput);
        boolean hasZone = version.isPresent() || !zone.equals(ZoneOffset.UTC);
        if (hasZone || !assetCode.isEmpty()) out.map(assetCode, RecordWriter::text);
        if (hasZone) out.text(zone.getId());
        version.ifPresent(known -> known.write(out));
        return out.toBytes();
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
                in.hasMore() ? ZoneId.of(in.text()) : ZoneOffset.UTC,
                in.hasMore() ? Optional.of(Version.read(in)) : Optional.empty());
    }
}
