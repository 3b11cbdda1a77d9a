package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The packages with which a program runs: their versions, by their normal names. */
public record InstalledPackages(Map<String, String> versions) {
    public static final InstalledPackages NONE = new InstalledPackages(Map.of());

    /** A label such as {@code +cpu} is left out, because the index lacks that build. */
    private static final Pattern FOLDER = Pattern.compile(
            "(\\w[\\w.]*)-(\\d+(?:\\.\\d+)*(?:(?:a|b|rc)\\d+)?(?:\\.post\\d+)?(?:\\.dev\\d+)?)(?:[+-].*)?\\.(?:dist|egg)-info");

    private static final Pattern NAMED = Pattern.compile("\\s*(\\w[\\w.-]*+)\\s*(?:[\\[(=<>!~;@#].*|-.*)?");

    /** @param folders names such as {@code numpy-2.1.0.dist-info}. Other texts are skipped */
    static InstalledPackages of(List<String> folders) {
        var versions = new TreeMap<String, String>();
        for (String folder : folders) {
            Matcher parts = FOLDER.matcher(folder);
            if (parts.matches()) versions.putIfAbsent(OtherLock.normal(parts.group(1)), parts.group(2));
        }
        return new InstalledPackages(versions);
    }

    boolean isEmpty() {
        return versions.isEmpty();
    }

    /** uv keeps the versions of the lock that it replaces, as far as the requirements allow them. */
    Archive.File asEarlierLock() {
        var lock = new StringBuilder("lock-version = \"1.0\"\ncreated-by = \"mobula\"\n");
        versions.forEach((name, version) ->
                lock.append("[[packages]]\nname = \"" + name + "\"\nversion = \"" + version + "\"\n"));
        return new Archive.File(lock.toString().getBytes(UTF_8), false);
    }

    /** The options of a {@code requirements.txt}, and its lines that name one of these packages. */
    String linesAbout(String list) {
        return list.replaceAll("\\\\\\R", " ")
                .lines()
                .filter(line -> {
                    Matcher named = NAMED.matcher(line);
                    return named.matches()
                            ? versions.containsKey(OtherLock.normal(named.group(1)))
                            : line.strip().startsWith("-");
                })
                .collect(Collectors.joining("\n"));
    }
}
