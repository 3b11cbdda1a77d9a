package io.mobula.data.file;

import io.mobula.data.IfExists;
import io.mobula.data.TableException;
import io.mobula.data.plan.Job;
import io.mobula.files.Location;
import io.mobula.workflow.spi.Glob;
import java.nio.file.Path;

/** Refuses a write that would take its own earlier output for input when it runs again. */
final class OwnOutput {
    private OwnOutput() {}

    /** Without {@code REPLACE}, a second run stops anyway. A program may change a folder in place, but a step may not. */
    static void check(Job job, FileFormat format, Destination destination, boolean isStep) {
        if (destination.ifExists() != IfExists.REPLACE) return;
        String output = withSlash(destination.folder());
        for (String pattern : job.patterns()) {
            Glob glob = Glob.of(pattern);
            String input = withSlash(glob.folder());
            if (!output.startsWith(input)
                    || !glob.matches(output.substring(input.length()) + "part-00000" + format.extension())) continue;
            if (!output.equals(input))
                throw refuse(destination, pattern, "the next run would read it too. Write outside the input");
            if (isStep)
                throw refuse(
                        destination, pattern, "a repeated step would change the rows twice. Write to another folder");
        }
    }

    private static String withSlash(String folder) {
        String plain = Location.of(folder).isUrl()
                ? folder
                : Path.of(folder).normalize().toString();
        return plain.endsWith("/") ? plain : plain + "/";
    }

    private static TableException refuse(Destination destination, String pattern, String result) {
        return new TableException(
                TableException.Code.TABLE_OUTPUT_EXISTS,
                "The output " + destination + " belongs to the input " + pattern + ", so " + result + ".");
    }
}
