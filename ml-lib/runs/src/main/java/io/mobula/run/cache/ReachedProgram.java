package io.mobula.run.cache;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.UsedCode;
import io.mobula.api.spi.UsedCode.Extent;
import io.mobula.api.spi.UsedCode.StaticField;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.KeyFacts;
import io.mobula.run.log.Values;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The code, static fields and files of a program that a body and its values may use. */
record ReachedProgram(UsedCode code, Map<StaticField, StaticValues.Digest> statics, ProgramFiles files) {
    /**
     * Throws if a part cannot be read.
     *
     * @param contents those of the body's values. It also gets those of the static fields
     * @param declared the files and folders that the step declares
     */
    static ReachedProgram of(BodyCode body, Contents contents, List<String> declared, Values values)
            throws IOException, ReflectiveOperationException {
        var statics = new LinkedHashMap<StaticField, StaticValues.Digest>();
        // The values of static fields and the names in resources lead to more code, which may read more of them.
        UsedCode.Roots roots;
        UsedCode.Roots next = contents.roots(body);
        UsedCode used = null;
        ProgramFiles read = null;
        do {
            roots = next;
            UsedCode before = used;
            used = UsedCode.of(roots, values.classes());
            for (StaticField field : used.statics())
                if (!statics.containsKey(field)) statics.put(field, StaticValues.digest(field, used, values, contents));
            if (read == null || !used.equals(before) || contents.isPartial)
                read = ProgramFiles.read(used, contents.extentWith(used), declared, values);
            contents.addTexts(read.classNames);
            if (!statics.isEmpty() || !read.classNames.isEmpty()) next = contents.roots(body);
        } while (!roots.equals(next));
        if (used.extent() == Extent.UNKNOWN) throw new IOException("the class files of its code cannot be read");
        return new ReachedProgram(used, statics, read);
    }

    void addTo(HashInput hash) {
        hash.number(code.hash()).text(files.hash()).list(statics.values(), (out, value) -> out.text(value.text()));
    }

    void addTo(KeyFacts facts, String nameOfCode) {
        facts.add(nameOfCode, Long.toString(code.hash()));
        files.addTo(facts);
        var fields = new TreeMap<String, String>();
        statics.forEach((field, value) -> fields.put(field.holder() + "." + field.name(), value.text()));
        facts.addEach("a static field", name -> "the static field " + name, fields);
    }
}
