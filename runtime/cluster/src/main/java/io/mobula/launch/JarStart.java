package io.mobula.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * The instructions in the manifest of a program's jar.
 *
 * @param options the JVM options that {@code java -jar} would take from the manifest
 * @param runsAlone whether only {@code java -jar} can start it: a Spring Boot archive, or a jar with an agent
 */
record JarStart(String mainClass, List<String> options, boolean runsAlone) {
    static JarStart of(Path jar) throws LaunchFailure {
        Attributes attributes;
        try (var file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            attributes = manifest == null ? new Attributes() : manifest.getMainAttributes();
        } catch (IOException notAJar) {
            throw new LaunchFailure(
                    "%s cannot be read as a jar (%s). Name a jar, a .java file, or a class as in: mobula run -cp FOLDER CLASS"
                            .formatted(jar, notAJar.getMessage()));
        }
        String main = attributes.getValue(Attributes.Name.MAIN_CLASS);
        if (main == null || main.isBlank())
            throw new LaunchFailure("The manifest of %s names no Main-Class. Name the class: mobula run -cp %s CLASS"
                    .formatted(jar, jar));
        var options = new ArrayList<String>();
        for (String name : List.of("Add-Opens", "Add-Exports")) {
            String packages = attributes.getValue(name);
            if (packages == null || packages.isBlank()) continue;
            for (String each : packages.strip().split("\\s+", -1))
                options.add("--" + name.toLowerCase(Locale.ROOT) + "=" + each + "=ALL-UNNAMED");
        }
        boolean runsAlone =
                attributes.getValue("Start-Class") != null || attributes.getValue("Launcher-Agent-Class") != null;
        return new JarStart(main.strip().replace('/', '.'), options, runsAlone);
    }
}
