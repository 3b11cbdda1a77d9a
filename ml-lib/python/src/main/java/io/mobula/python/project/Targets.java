package io.mobula.python.project;

import static io.mobula.yaml.Mistake.quote;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.yaml.Spelling;
import io.mobula.yaml.YamlNode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a text {@code module:name} in a YAML file, as far as that is possible without running the code. */
public final class Targets {
    private static final Pattern TARGET = Pattern.compile("(?U)\\w+(\\.\\w+)*:\\w+(\\.\\w+)*");
    private static final Pattern DEFINITION = Pattern.compile("(?Um)^(?:async +)?(?:def|class) +(\\w+)");

    private Targets() {}

    /** Returns the text, or throws {@link io.mobula.yaml.Mistake}. */
    public static String checked(YamlNode node, Supplier<Map<String, byte[]>> files) {
        String target = node.text();
        if (!TARGET.matcher(target).matches())
            throw node.mistake("expected a module and a name in it, as in \"train:fit\" for fit in train.py");
        String module = target.substring(0, target.indexOf(':')).replace('.', '/');
        String name = target.substring(target.indexOf(':') + 1).replaceFirst("\\..*", "");
        Map<String, byte[]> all = files.get();
        if (module.equals(SnapshotFiles.MODULE) && all.containsKey(SnapshotFiles.VERSIONS)) return target;
        Optional<String> file = Stream.of(module + "/__init__.py", module + ".py", "src/" + module + ".py")
                .filter(all::containsKey)
                .findFirst();
        if (file.isEmpty()) return target; // an installed package may have it
        String code = new String(all.get(file.get()), UTF_8);
        String mayDefine = "(?U)\\b(" + name + "|__getattr__|globals|setattr|exec)\\b|import +\\*";
        if (Pattern.compile(mayDefine).matcher(code).find()) return target;
        var names =
                DEFINITION.matcher(code).results().map(found -> found.group(1)).toList();
        throw node.mistake(file.get() + " has no " + quote(name)
                + (names.isEmpty() ? "" : ". " + Spelling.advice(name, names, "functions and classes")));
    }
}
