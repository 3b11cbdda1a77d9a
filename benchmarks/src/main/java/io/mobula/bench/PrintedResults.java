package io.mobula.bench;

import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Compares the result that a real program prints with that of the plain program. All other programs check themselves. */
final class PrintedResults {
    private static final String PREFIX = "result ";

    private final Map<WholeProgram, String> plain = new EnumMap<>(WholeProgram.class);

    /** @throws IOException unless the output has the result of the plain program's first run */
    void check(WholeProgram program, Role role, List<String> output) throws IOException {
        if (!WholeProgram.REAL.contains(program)) return;
        String result = output.stream()
                .filter(line -> line.startsWith(PREFIX))
                .findFirst()
                .orElseThrow(() -> new IOException("The program has printed no result."));
        if (role == Role.LIMIT) plain.putIfAbsent(program, result);
        String expected = plain.get(program);
        if (expected == null) throw new IOException("The plain program has no result to compare with.");
        if (!result.equals(expected))
            throw new IOException("The program has printed '" + result + "', and the plain one '" + expected + "'.");
    }
}
