package io.mobula.compatibility;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The public and protected signatures of compiled classes as text: one line for each class, followed by one for each of its members.
 *
 * <p>A line has a kind, access flags, a name, and the types as a class file spells them. Members and interfaces that name an internal class are left out.
 */
final class SignatureList {
    /** The access flags that affect programs. The others are implementation details. */
    private static final Set<AccessFlag> SEEN = Set.of(
            AccessFlag.PUBLIC,
            AccessFlag.PROTECTED,
            AccessFlag.STATIC,
            AccessFlag.FINAL,
            AccessFlag.ABSTRACT,
            AccessFlag.INTERFACE,
            AccessFlag.ANNOTATION,
            AccessFlag.ENUM,
            AccessFlag.VARARGS);

    private static final Pattern MOBULA_CLASS = Pattern.compile("io/mobula/[\\w/$]+");

    private SignatureList() {}

    /**
     * The lines of all classes that programs can name, by package and name.
     *
     * @param modules folders of classes, or jars
     * @param names the names of packages and of single classes
     * @param internal the names of classes to leave out
     */
    static List<String> of(Collection<Path> modules, Set<String> names, Set<String> internal) throws IOException {
        var byName = new TreeMap<String, ClassModel>();
        for (Path module : modules) {
            if (Files.isDirectory(module)) read(module, names, byName);
            else
                try (FileSystem jar = FileSystems.newFileSystem(module)) {
                    read(jar.getPath("/"), names, byName);
                }
        }
        for (String name : internal) byName.remove(name.replace('.', '/'));
        var lines = new ArrayList<String>();
        for (ClassModel type : byName.values()) if (isVisible(type, byName)) lines.addAll(of(type, byName));
        return lines;
    }

    private static void read(Path folder, Set<String> names, Map<String, ClassModel> byName) throws IOException {
        for (String name : names)
            for (Path file : classFiles(folder.resolve(name.replace('.', '/')))) {
                ClassModel type = ClassFile.of().parse(file);
                byName.put(type.thisClass().asInternalName(), type);
            }
    }

    private static List<Path> classFiles(Path named) throws IOException {
        Path single = named.resolveSibling(named.getFileName() + ".class");
        if (Files.exists(single)) return List.of(single);
        if (!Files.isDirectory(named)) return List.of();
        try (Stream<Path> files = Files.list(named)) {
            return files.filter(file -> file.toString().endsWith(".class")).toList();
        }
    }

    private static List<String> of(ClassModel type, Map<String, ClassModel> all) {
        var lines = new ArrayList<String>();
        lines.add("class " + flags(flagsOf(type)) + " " + type.thisClass().asInternalName()
                + type.superclass()
                        .map(parent -> " extends " + parent.asInternalName())
                        .orElse("")
                + names(
                        " implements ",
                        type.interfaces().stream()
                                .filter(parent -> isPublic(parent.asInternalName(), all))
                                .toList())
                + typeParameters(type)
                + components(type)
                + (type.findAttribute(Attributes.permittedSubclasses()).isPresent() ? " sealed true" : ""));
        type.fields().stream()
                .filter(field -> isVisible(field.flags().flags()))
                .map(field -> "  field " + flags(field.flags().flags()) + " "
                        + field.fieldName().stringValue() + " "
                        + field.fieldType().stringValue() + signature(field))
                .filter(line -> isPublic(line, all))
                .sorted()
                .forEach(lines::add);
        type.methods().stream()
                .filter(method -> isVisible(method.flags().flags()))
                .map(method -> "  method " + flags(method.flags().flags()) + " "
                        + method.methodName().stringValue() + " "
                        + method.methodType().stringValue()
                        + method.findAttribute(Attributes.exceptions())
                                .map(thrown -> names(" throws ", thrown.exceptions()))
                                .orElse("")
                        + signature(method))
                .filter(line -> isPublic(line, all))
                .sorted()
                .forEach(lines::add);
        return lines;
    }

    /** Whether the text names no internal class. */
    private static boolean isPublic(String text, Map<String, ClassModel> all) {
        return MOBULA_CLASS.matcher(text).results().allMatch(name -> all.containsKey(name.group()));
    }

    /** A nested class is as visible as the classes around it. */
    private static boolean isVisible(ClassModel type, Map<String, ClassModel> all) {
        if (type.thisClass().asInternalName().endsWith("package-info") || !isVisible(flagsOf(type))) return false;
        Optional<ClassModel> outer =
                nested(type).flatMap(InnerClassInfo::outerClass).map(name -> all.get(name.asInternalName()));
        return outer.map(around -> isVisible(around, all)).orElse(nested(type).isEmpty());
    }

    private static boolean isVisible(Set<AccessFlag> flags) {
        return (flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED))
                && !flags.contains(AccessFlag.SYNTHETIC);
    }

    /**
     * Returns the declared flags. For a nested class they come from its InnerClasses entry, because the class file's
     * own flags lack protected and static.
     */
    private static Set<AccessFlag> flagsOf(ClassModel type) {
        return nested(type).map(InnerClassInfo::flags).orElse(type.flags().flags());
    }

    private static Optional<InnerClassInfo> nested(ClassModel type) {
        return type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(all -> all.classes().stream())
                .filter(info -> info.innerClass().equals(type.thisClass()))
                .findFirst();
    }

    private static String flags(Set<AccessFlag> flags) {
        return flags.stream()
                .filter(SEEN::contains)
                .map(flag -> flag.name().toLowerCase(java.util.Locale.ROOT))
                .sorted()
                .collect(joining(","));
    }

    private static String names(String before, List<ClassEntry> types) {
        return types.isEmpty()
                ? ""
                : before + types.stream().map(ClassEntry::asInternalName).collect(joining(","));
    }

    private static String components(ClassModel type) {
        return type.findAttribute(Attributes.record())
                .map(record -> record.components().stream()
                        .map(component -> component.name().stringValue())
                        .collect(joining(",", " components (", ")")))
                .orElse("");
    }

    private static String typeParameters(ClassModel type) {
        String signature = signature(type);
        return signature.startsWith(" generic <") ? signature.substring(0, signature.indexOf(">L") + 1) : "";
    }

    private static String signature(AttributedElement element) {
        return element.findAttribute(Attributes.signature())
                .map(generic -> " generic " + generic.signature().stringValue())
                .orElse("");
    }
}
