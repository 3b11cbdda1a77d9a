package io.mobula.migration;

import io.mobula.api.spi.UnreadableRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The facts of a version's report that were stored as texts among its metadata, under keys that begin with a tab. */
final class HiddenMetadata {
    private static final int METADATA = 2;
    private static final int LOCATION = 4;
    private static final int PLACES = 5;
    private static final int PREVIEW = 6;
    private static final int FILE_STATE = 7;
    private static final int BEGUN_EARLY = 8;

    private static final String PATH_KEY = "\tlocation";
    private static final String READING_KEY = "\tlocation.reading";
    private static final String CONTENTS_KEY = "\tlocation.contents";
    private static final String PREVIEW_KEY = "\tpreview";
    private static final String FILE_STATE_KEY = "\tfiles";
    private static final String BEGUN_EARLY_KEY = "\tbegun early";

    /** The name of an asset followed it. */
    private static final String PLACE_KEY = "\tplace ";

    private static final List<String> PLACE_KINDS = List.of("ENTRY", "STORE", "ROOT");
    private static final int FILE_STATE_FIELDS = 5;

    private HiddenMetadata() {}

    static Fields reveal(Fields report) {
        var metadata = new LinkedHashMap<String, String>();
        report.messages(METADATA).forEach(entry -> metadata.put(entry.text(1), entry.text(2)));
        report.remove(METADATA);
        metadata.forEach((key, text) -> {
            switch (key) {
                case CONTENTS_KEY -> report.add(LOCATION, location(metadata, text));
                case PREVIEW_KEY -> report.add(PREVIEW, preview(text));
                case FILE_STATE_KEY -> report.add(FILE_STATE, numbered(split(text, "\t", FILE_STATE_FIELDS)));
                case BEGUN_EARLY_KEY -> report.add(BEGUN_EARLY, 1);
                default -> {
                    if (key.startsWith(PLACE_KEY)) report.add(PLACES, place(key.substring(PLACE_KEY.length()), text));
                    else if (!key.startsWith("\t")) put(report, key, text);
                }
            }
        });
        return report;
    }

    private static void put(Fields report, String key, String text) {
        report.add(METADATA, new Fields().add(1, key).add(2, text));
    }

    /** The reading was a line with the format, and one with its options. */
    private static Fields location(Map<String, String> metadata, String contents) {
        List<String> reading = split(metadata.getOrDefault(READING_KEY, ""), "\n", 2);
        return numbered(List.of(metadata.getOrDefault(PATH_KEY, ""), reading.get(0), reading.get(1), contents));
    }

    /** The text had the kind, the hash of the reading and the address, between spaces. */
    private static Fields place(String asset, String text) {
        List<String> parts = split(text, " ", 3);
        Fields place = new Fields()
                .add(1, PLACE_KINDS.indexOf(parts.get(0)))
                .add(2, parts.get(2))
                .add(3, parts.get(1));
        return new Fields().add(1, asset).add(2, place);
    }

    /** The text had lines with the counts, the names, the types and the rows. Tabs separated their parts. */
    private static Fields preview(String text) {
        List<List<String>> lines =
                text.lines().map(line -> List.of(line.split("\t", -1))).toList();
        int columnCount = Integer.parseInt(lines.getFirst().getFirst());
        Fields preview = new Fields()
                .add(2, columnCount)
                .add(3, Long.parseLong(lines.getFirst().getLast()));
        for (int i = 0; i < Math.min(columnCount, lines.get(1).size()); i++)
            preview.add(1, numbered(List.of(lines.get(1).get(i), lines.get(2).get(i))));
        for (List<String> cells : lines.subList(3, lines.size())) {
            var row = new Fields();
            cells.forEach(cell -> row.add(1, cell));
            preview.add(4, row);
        }
        return preview;
    }

    /** The last part may contain the separator. */
    private static List<String> split(String text, String separator, int count) {
        List<String> parts = List.of(text.split(separator, count));
        if (parts.size() < count) throw new UnreadableRecord("its hidden metadata is incomplete");
        return parts;
    }

    /** A message with these texts as its fields from 1 on. */
    private static Fields numbered(List<String> texts) {
        var message = new Fields();
        for (int i = 0; i < texts.size(); i++) message.add(i + 1, texts.get(i));
        return message;
    }
}
