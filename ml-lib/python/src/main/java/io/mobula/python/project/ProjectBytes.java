package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a {@link PackedProject} in the definition of a workflow file. The hash of the definition covers them, so
 * another layout would make a new version of each workflow.
 */
final class ProjectBytes {
    private static final int FORMAT = 1;

    private ProjectBytes() {}

    static byte[] of(PackedProject project) {
        var out = new WireWriter();
        out.varint(FORMAT);
        out.withLength(project.code().getBytes(UTF_8));
        out.withLength(project.environment().python().getBytes(UTF_8));
        writeTexts(project.environment().lock().stream().toList(), out);
        writeTexts(project.preload(), out);
        out.withLength(project.archive().bytes());
        return out.toBytes();
    }

    static PackedProject read(byte[] bytes) {
        var in = new WireReader(bytes);
        long format = in.varint();
        if (format != FORMAT) throw new UnreadableRecord("it is in format " + format);
        String code = in.text();
        var environment = new Environment(in.text(), readTexts(in).stream().findFirst());
        return new PackedProject(code, environment, readTexts(in), new Archive(code, in.withLength()));
    }

    private static void writeTexts(List<String> texts, WireWriter out) {
        out.varint(texts.size());
        for (String text : texts) out.withLength(text.getBytes(UTF_8));
    }

    private static List<String> readTexts(WireReader in) {
        var texts = new ArrayList<String>();
        for (int left = in.smallVarint(); left > 0; left--) texts.add(in.text());
        return List.copyOf(texts);
    }
}
