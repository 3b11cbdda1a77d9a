package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of the jars, the wheels, the image and the chart. The property {@code revision} of the root POM defines it.
 *
 * @param name such as {@code 1.2.0} for a release, and {@code 1.2.0-SNAPSHOT} for the builds before it
 */
record Version(String name) {
    private static final String NUMBER = "\\d+\\.\\d+\\.\\d+";
    private static final String OF_BOM = "mobula-bom(?::|</artifactId>\\s*<version>)";
    private static final String OF_IMAGE_OR_ARCHIVE = "\\bmobula[:-]";

    /** The places that state the version. Apart from the first, they are copies in files that cannot read the POM. */
    private static final List<Place> PLACES = List.of(
            new Place("pom.xml", "<revision>"),
            new Place("build/bom/pom.xml", OF_BOM),
            new Place("ml-lib/python/src/main/python/mobula/__init__.py", "__version__ = \""),
            new Place("cluster-config/deploy/helm/Chart.yaml", "ersion: "),
            new Place("cluster-config/deploy", OF_IMAGE_OR_ARCHIVE + "|VERSION="),
            new Place("examples/applications", OF_BOM),
            new Place("docs", OF_BOM + "|" + OF_IMAGE_OR_ARCHIVE));

    private static final Pattern TEXT_FILE = Pattern.compile("Dockerfile|.*\\.(kts|md|py|xml|yaml)");

    /**
     * @param path a file or a folder
     * @param before a pattern for the text before the version
     */
    private record Place(String path, String before) {
        Matcher matcher(String text) {
            return Pattern.compile("(" + before + ")" + NUMBER + "(-SNAPSHOT|\\.dev0)?")
                    .matcher(text);
        }
    }

    Version {
        if (!name.matches(NUMBER + "(-SNAPSHOT)?"))
            throw Failure.ofUsage("'" + name + "' is no version. Use the form 1.2.0 or 1.2.0-SNAPSHOT.");
    }

    static Version of(Checkout checkout) throws IOException {
        return new Version(Xml.text(checkout.resolve("pom.xml"), "/project/properties/revision"));
    }

    /** {@code bin/tool version VERSION}: writes the version to all places, and prints the changed files. */
    static void set(Checkout checkout, List<String> words) throws IOException {
        if (words.size() != 1) throw Failure.ofUsage("Name the new version, as in: bin/tool version 1.2.0");
        var version = new Version(words.getFirst());
        for (Place place : PLACES)
            for (Path file : version.disagreeing(checkout, place)) {
                Files.writeString(file, version.rewritten(place, file));
                IO.println(checkout.root().relativize(file));
            }
    }

    /** The files that state another version. */
    List<Path> disagreeing(Checkout checkout) throws IOException {
        var files = new ArrayList<Path>();
        for (Place place : PLACES) files.addAll(disagreeing(checkout, place));
        return files;
    }

    private List<Path> disagreeing(Checkout checkout, Place place) throws IOException {
        var files = new ArrayList<Path>();
        for (Path file : Folders.walk(checkout.resolve(place.path)))
            if (TEXT_FILE.matcher(file.getFileName().toString()).matches()
                    && !Files.readString(file).equals(rewritten(place, file))) files.add(file);
        return files;
    }

    private String rewritten(Place place, Path file) throws IOException {
        String spelling = place.path.endsWith(".py") ? inPython() : name;
        return place.matcher(Files.readString(file)).replaceAll(found -> found.group(1) + spelling);
    }

    /** The same version by the rules of Python's packages. */
    String inPython() {
        return name.replace("-SNAPSHOT", ".dev0");
    }
}
