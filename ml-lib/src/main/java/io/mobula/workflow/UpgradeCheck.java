package io.mobula.workflow;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.cli.Arguments;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The action {@code mobula runs upgrade --dry-run}: compares a run with a workflow in other jars. */
record UpgradeCheck(String id, List<Path> jars, String className, String fieldName) {
    static UpgradeCheck parse(Arguments words) {
        String id = words.require("RUN");
        if (!words.flag("--dry-run"))
            throw new IllegalArgumentException(
                    "upgrade needs --dry-run. To move a run to new code, cancel it and retry it from the new program");
        String classPath = words.option("--jar")
                .orElseThrow(() -> new IllegalArgumentException("upgrade needs --jar with the new program"));
        List<Path> jars = Arrays.stream(classPath.split(File.pathSeparator, 0))
                .map(Path::of)
                .toList();
        for (Path jar : jars)
            if (!Files.exists(jar))
                throw new IllegalArgumentException("There is no file " + PrintableText.of(jar.toString()));
        String field = words.option("--workflow").orElse("");
        int dot = field.lastIndexOf('.');
        if (dot < 0)
            throw new IllegalArgumentException(
                    "upgrade needs --workflow with a static field, such as shop.Pipelines.NIGHTLY");
        return new UpgradeCheck(id, jars, field.substring(0, dot), field.substring(dot + 1));
    }

    /** Prints the verdict, and returns the exit code. */
    int run(RunReports reports) {
        try (var loader = new URLClassLoader(urls(), Workflow.class.getClassLoader())) {
            Comparison comparison = reports.workflows().compare(workflow(loader), id);
            reports.terminal().out().println(PrintableText.of(comparison.toString()));
            return comparison.verdict() == Comparison.Verdict.DIFFERS ? 1 : 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private URL[] urls() throws IOException {
        var urls = new ArrayList<URL>();
        for (Path jar : jars) urls.add(jar.toUri().toURL());
        return urls.toArray(URL[]::new);
    }

    private Workflow<?, ?> workflow(ClassLoader loader) {
        String name = PrintableText.of(className + "." + fieldName);
        try {
            Field field = Class.forName(className, true, loader).getDeclaredField(fieldName);
            if (Modifier.isStatic(field.getModifiers())
                    && field.trySetAccessible()
                    && field.get(null) instanceof Workflow<?, ?> workflow) return workflow;
            throw new IllegalArgumentException(name + " is not a static field that holds a workflow");
        } catch (ReflectiveOperationException | LinkageError failure) {
            throw new IllegalArgumentException(
                    "Could not load " + name + ": " + Objects.requireNonNullElse(failure.getCause(), failure), failure);
        }
    }
}
