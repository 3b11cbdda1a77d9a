package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiField;
import japicmp.model.JApiImplementedInterface;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that all public signatures of earlier releases still exist. They are listed in {@code
 * src/test/api/signatures.txt}; {@code -Dtests.api.write=true} adds new ones to the list.
 */
class PublicApiTest {
    private static final Path LIST = Path.of("src/test/api/signatures.txt");
    private static final Set<String> PUBLIC = Set.of(
            "io.mobula.api",
            "io.mobula.api.error",
            "io.mobula.api.resource",
            "io.mobula.api.spi", // the libraries of a job may be older than its nodes
            "io.mobula.api.util",
            "io.mobula.data",
            "io.mobula.djl",
            "io.mobula.kryo",
            "io.mobula.notification",
            "io.mobula.python",
            "io.mobula.s3",
            "io.mobula.serve",
            "io.mobula.serve.http.HttpLimits",
            "io.mobula.serve.infer",
            "io.mobula.testkit",
            "io.mobula.train",
            "io.mobula.train.checkpoint",
            "io.mobula.train.collective",
            "io.mobula.train.data",
            "io.mobula.train.feature",
            "io.mobula.tune",
            "io.mobula.trigger",
            "io.mobula.workflow",
            "io.mobula.workflow.file",
            "io.mobula.xgboost");
    /**
     * Interfaces that programs implement, in addition to all {@link Serializable} ones. Only other interfaces may get
     * new abstract methods.
     */
    private static final Set<String> IMPLEMENTED = Set.of(
            "io.mobula.api.Restorable",
            "io.mobula.serve.HealthCheck",
            "io.mobula.train.feature.RowModel",
            "io.mobula.tune.Scheduler",
            "io.mobula.tune.Search",
            "io.mobula.tune.Searcher",
            "io.mobula.xgboost.Rows",
            "io.mobula.api.resource.NodeProvider",
            "io.mobula.api.resource.NodeProvider$Pool");

    @Test
    void everyEarlierSignatureIsStillThere(@TempDir Path folder) throws IOException {
        List<String> now = SignatureList.of(modules(), PUBLIC);
        List<String> before = Files.readAllLines(LIST);
        boolean mustWrite = Boolean.getBoolean("tests.api.write");
        for (String name : PUBLIC)
            assertTrue(
                    classes(mustWrite ? now : before)
                            .anyMatch(line -> nameOf(line).startsWith(name)),
                    LIST + " has no class of " + name);
        assertEquals(
                "",
                String.join("\n", incompatible(before, now, folder)),
                "These changes break programs that were written for an earlier release. Keep the old form beside the"
                        + " new one");
        if (mustWrite) Files.write(LIST, now);
    }

    @Test
    void findsWhatWouldBreakPrograms(@TempDir Path folder) throws IOException {
        List<String> before = List.of(
                "class public,abstract,interface a/Given",
                "  method public,abstract kept ()V",
                "class public,abstract,interface a/Function implements java/io/Serializable",
                "  method public,abstract call ()V",
                "class public,final a/Pair extends java/lang/Record components (left)",
                "class public,final a/Value extends java/lang/Object",
                "  field public,static ONE La/Value;",
                "  method public <init> (I)V",
                "  method public get ()I",
                "  method public names ()Ljava/util/List; generic ()Ljava/util/List<Ljava/lang/String;>;",
                "  method public gone ()V");
        List<String> now = List.of(
                "class public,abstract,interface a/Given",
                "  method public,abstract added ()V",
                "  method public,abstract kept ()V",
                "class public,abstract,interface a/Function implements java/io/Serializable",
                "  method public,abstract added ()V",
                "  method public,abstract call ()V",
                "class public,final a/Value extends java/lang/Object sealed true",
                "  method public <init> (J)V",
                "  method public get ()J",
                "  method public names ()Ljava/util/List; generic ()Ljava/util/List<Ljava/lang/Integer;>;",
                "class public,final a/Pair extends java/lang/Record components (left,right)",
                "class public a/New extends java/lang/Object");
        assertEquals(
                List.of(
                        "a.Function.added(): METHOD_ADDED_TO_INTERFACE",
                        "a.Value.Value(int): CONSTRUCTOR_REMOVED",
                        "a.Value.get(): METHOD_RETURN_TYPE_CHANGED",
                        "a.Value.gone(): METHOD_REMOVED",
                        "a.Value.names(): METHOD_RETURN_TYPE_GENERICS_CHANGED",
                        "a.Value.ONE: FIELD_REMOVED",
                        "a.Value: is sealed",
                        "a.Pair(left): has other components"),
                List.copyOf(incompatible(before, now, folder)));
    }

    private static SequencedSet<String> incompatible(List<String> before, List<String> now, Path folder)
            throws IOException {
        Path old = folder.resolve("before.jar");
        Path current = folder.resolve("now.jar");
        SignatureStubs.writeJar(before, old);
        SignatureStubs.writeJar(now, current);
        var options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.setNoAnnotations(true);
        var found = new LinkedHashSet<String>();
        List<JApiClass> compared = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(old.toFile(), "before"), new JApiCmpArchive(current.toFile(), "now"));
        for (JApiClass type : compared)
            for (JApiCompatibility part : parts(type))
                within(part)
                        .flatMap(detail -> detail.getCompatibilityChanges().stream())
                        .filter(change -> isBreaking(type, change))
                        .map(change -> describe(type, part, change))
                        .forEach(found::add);
        Set<String> open = Set.copyOf(classes(before)
                .filter(line -> !line.endsWith(SignatureList.SEALED))
                .map(PublicApiTest::nameOf)
                .toList());
        classes(now)
                .filter(line -> line.endsWith(SignatureList.SEALED) && open.contains(nameOf(line)))
                .forEach(line -> found.add(nameOf(line) + ": is sealed"));
        Set<String> records = Set.copyOf(records(now).toList());
        records(before)
                .filter(record -> !records.contains(record))
                .forEach(record -> found.add(record + ": has other components"));
        return found;
    }

    /** The records that programs may take apart with a pattern, each with its components. */
    private static Stream<String> records(List<String> lines) {
        return classes(lines)
                .filter(line ->
                        line.contains(SignatureList.COMPONENTS) && !nameOf(line).startsWith("io.mobula.api.spi."))
                .map(line -> nameOf(line) + line.substring(line.lastIndexOf('(')));
    }

    private static boolean isBreaking(JApiClass type, JApiCompatibilityChange change) {
        if (change.isBinaryCompatible() && change.isSourceCompatible()) return false;
        return change.getType() != JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE || isImplemented(type);
    }

    private static boolean isImplemented(JApiClass type) {
        return IMPLEMENTED.contains(type.getFullyQualifiedName())
                || type.getInterfaces().stream()
                        .anyMatch(parent -> parent.getFullyQualifiedName().equals(Serializable.class.getName()));
    }

    /** The class itself, its parents and its members. */
    private static List<JApiCompatibility> parts(JApiClass type) {
        var parts = new ArrayList<JApiCompatibility>();
        parts.add(type);
        parts.add(type.getSuperclass());
        parts.addAll(type.getInterfaces());
        parts.addAll(type.getConstructors());
        parts.addAll(type.getMethods());
        parts.addAll(type.getFields());
        return parts;
    }

    /** Returns an element and the elements inside it, whose changes japicmp lists separately. */
    private static Stream<JApiCompatibility> within(JApiCompatibility part) {
        return switch (part) {
            case JApiMethod method ->
                Stream.of(
                                Stream.of(method, method.getReturnType()),
                                method.getParameters().stream(),
                                method.getGenericTemplates().stream())
                        .flatMap(parts -> parts);
            case JApiBehavior constructor ->
                Stream.concat(Stream.of(constructor), constructor.getParameters().stream());
            case JApiClass type -> Stream.concat(Stream.of(type), type.getGenericTemplates().stream());
            default -> Stream.of(part);
        };
    }

    private static String describe(JApiClass type, JApiCompatibility part, JApiCompatibilityChange change) {
        String member = switch (part) {
            case JApiBehavior behavior -> "." + behavior.getName() + parameters(behavior);
            case JApiField field -> "." + field.getName();
            case JApiImplementedInterface parent -> ", interface " + parent.getFullyQualifiedName();
            default -> "";
        };
        return type.getFullyQualifiedName() + member + ": " + change.getType();
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static Stream<String> classes(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("class "));
    }

    private static String nameOf(String line) {
        return line.split(" ", 4)[2].replace('/', '.');
    }

    /** The folders and jars with Mobula's classes. The classes are only read, so their native libraries are not needed. */
    private static List<Path> modules() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> Files.isDirectory(entry)
                        || entry.getFileName().toString().startsWith("mobula-"))
                .toList();
    }
}
