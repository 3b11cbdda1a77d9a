package io.mobula.bench.search;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a CSV file that has a header and no quoted fields. */
final class Table {
    private Table() {}

    /** Returns the fields of each line by the name of their column. */
    static List<Map<String, String>> read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        if (lines.size() < 2) throw new IOException(file + " has no data");
        String[] names = lines.getFirst().split(",", -1);
        return lines.stream()
                .skip(1)
                .map(line -> {
                    String[] fields = line.split(",", -1);
                    Map<String, String> row = new HashMap<>();
                    for (int i = 0; i < Math.min(names.length, fields.length); i++) row.put(names[i], fields[i]);
                    return row;
                })
                .toList();
    }
}
