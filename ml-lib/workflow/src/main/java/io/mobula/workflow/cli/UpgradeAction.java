package io.mobula.workflow.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.workflow.Comparison;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The action {@code mobula runs upgrade}: moves a run to the registered code or to a workflow in jars, or only compares it.
 *
 * @param jars empty for the registered code
 * @param field the class and the name of the static field with the workflow in the jars
 */
record UpgradeAction(String id, boolean isDryRun, List<Path> jars, String field) {
    static UpgradeAction of(String id, boolean isDryRun, Optional<String> classPath, String field) {
        List<Path> jars = JarOption.parse(classPath);
        if (jars.isEmpty() && !field.isEmpty())
            throw new IllegalArgumentException("upgrade --workflow needs --jar with the new program");
        if (!jars.isEmpty() && !field.contains("."))
            throw new IllegalArgumentException((field.isEmpty()
                            ? "upgrade --jar needs --workflow"
                            : "The name '" + PrintableText.of(field) + "' has no class. Give --workflow")
                    + " with a static field, such as shop.Pipelines.NIGHTLY");
        return new UpgradeAction(id, isDryRun, jars, field);
    }

    /**
     * Prints the verdict, and returns the exit code.
     *
     * @param connect opens a session, which sends the jars of the thread's class loader to the nodes
     */
    int run(Supplier<RunReports> connect) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (var loader = JarOption.loader(jars)) {
            Optional<Workflow<?, ?>> workflow = jars.isEmpty() ? Optional.empty() : Optional.of(workflow(loader));
            if (workflow.isPresent() && !isDryRun) thread.setContextClassLoader(loader);
            RunReports reports = connect.get();
            if (workflow.isEmpty()) reports.checkFileIsRegistered(reports.find(id));
            Optional<String> oldBuild = build(reports);
            Comparison comparison = isDryRun ? compare(reports, workflow) : upgrade(reports, workflow);
            reports.console().print(comparison.toString());
            Optional<String> newBuild = build(reports);
            if (!isDryRun)
                reports.console()
                        .print("Run " + id
                                + (newBuild.equals(oldBuild)
                                        ? " had this code already: "
                                        : " continues with the new code: ")
                                + newBuild.orElse(""));
            return comparison.verdict() == Comparison.Verdict.DIFFERS ? 1 : 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private Optional<String> build(RunReports reports) {
        RunStore store = reports.client().store();
        return store.find(id)
                .flatMap(run -> store.commands(id).ofType(RunCommand.Define.class).reversed().stream()
                        .findFirst()
                        .map(code -> code.build(run.summary().program())));
    }

    private Comparison compare(RunReports reports, Optional<Workflow<?, ?>> workflow) {
        return workflow.map(code -> reports.workflows().compare(code, id))
                .orElseGet(() -> reports.access().compareWithRegistered(reports.client(), id));
    }

    private Comparison upgrade(RunReports reports, Optional<Workflow<?, ?>> workflow) {
        if (workflow.isPresent() && reports.client().storage().isEmbedded())
            throw new IllegalArgumentException(
                    "Without a cluster, a run continues with the code of the program that takes it up. Check that code with --dry-run, and then start the program");
        Comparison comparison = workflow.map(code -> reports.workflows().upgrade(code, id))
                .orElseGet(() -> reports.workflows().upgrade(id));
        reports.console().terminal().recordChange("upgradeRun", id);
        return comparison;
    }

    private Workflow<?, ?> workflow(ClassLoader loader) {
        String name = PrintableText.of(field);
        int dot = field.lastIndexOf('.');
        try {
            Field found =
                    Class.forName(field.substring(0, dot), true, loader).getDeclaredField(field.substring(dot + 1));
            if (Modifier.isStatic(found.getModifiers())
                    && found.trySetAccessible()
                    && found.get(null) instanceof Workflow<?, ?> workflow) return workflow;
            throw new IllegalArgumentException(name + " is not a static field that holds a workflow");
        } catch (ReflectiveOperationException | LinkageError failure) {
            throw new IllegalArgumentException(
                    "Could not load " + name + ": " + Objects.requireNonNullElse(failure.getCause(), failure), failure);
        }
    }
}
