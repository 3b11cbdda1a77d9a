package io.mobula.code;

import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.StaticState;
import io.mobula.code.SuppliedLibraries.Shipped;
import java.io.IOException;
import java.io.Serializable;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes {@code final} from the constants that a program's initialisers compute, so that they can be given the
 * program's values. {@link StaticState#isFinal} still recognises such a field.
 *
 * <p>The JIT compiler cannot fold these fields any more. So libraries keep their constants, and so do the fields of types
 * that are never sent, such as method handles.
 */
final class ComputedConstants {
    private static final Pattern VALUE_TYPES = Pattern.compile("java/((time|math)/\\w+|io/File|net/URI|nio/file/Path"
            + "|lang/(String|Integer|Long|Double|Float|Short|Byte|Boolean|Character)"
            + "|util/(UUID|Optional|Collection|List|Set|Map))");

    private static final String RECORD = "java/lang/Record";
    private static final String ENUM = "java/lang/Enum";

    /** The entries that the program has as folders or as a source file. */
    private final Set<Path> folders;
    /** How the program's packages begin, if it has only jars. */
    private final Set<String> prefixes;

    ComputedConstants(List<Shipped> code, List<CodeEntry> entries) throws IOException {
        folders = code.stream()
                .filter(ComputedConstants::isFolder)
                .flatMap(folder -> folder.path().stream())
                .collect(Collectors.toUnmodifiableSet());
        Optional<Path> first = code.stream().findFirst().flatMap(Shipped::path);
        Optional<CodeEntry> jar = entries.stream()
                .filter(entry -> first.equals(Optional.of(entry.path())))
                .filter(entry -> !(entry instanceof EntryView.EngineFiles))
                .findFirst();
        prefixes = folders.isEmpty() && jar.isPresent() ? prefixesOf(jar.get()) : Set.of();
    }

    private static boolean isFolder(Shipped entry) {
        return entry.name().endsWith("/")
                || entry.name().contains("source file")
                || entry.path().filter(Files::isDirectory).isPresent();
    }

    /** A jar with a main class may also contain all libraries. */
    private static Set<String> prefixesOf(CodeEntry jar) throws IOException {
        Optional<String> main = jar.manifest()
                .map(manifest -> manifest.getMainAttributes())
                .flatMap(attributes -> Optional.ofNullable(attributes.getValue("Start-Class"))
                        .or(() -> Optional.ofNullable(attributes.getValue("Main-Class"))));
        return main.isPresent()
                ? Set.of(ClassFiles.prefix(main.get().replace('.', '/')))
                : jar.packageFolders().stream().map(ClassFiles::prefix).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the same array if the class has no such constant, or if this JVM cannot read the file. */
    byte[] assignable(String name, byte[] file, CodeEntry entry) {
        boolean isOfProgram =
                folders.contains(entry.path()) || prefixes.contains(ClassFiles.prefix(name.replace('.', '/')));
        if (!isOfProgram || !StaticState.mayBeSent(name) || !PoolTexts.has(file, Set.of(ConstantDescs.CLASS_INIT_NAME)))
            return file;
        try {
            ClassModel type = ClassFile.of().parse(file);
            List<FieldModel> constants = type.fields().stream()
                    .filter(field -> isComputed(field) && mayLoseFinal(type, field) && hasValueType(field, entry))
                    .toList();
            if (constants.isEmpty()) return file;
            return ClassFile.of().transformClass(type, (out, member) -> {
                if (member instanceof FieldModel field && constants.contains(field))
                    out.withField(field.fieldName(), field.fieldType(), copy -> {
                        field.forEach(copy);
                        copy.withFlags(withoutFinal(field.flags().flagsMask()));
                    });
                else out.with(member);
            });
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            return file; // the JVM reports the error with a better message
        }
    }

    private static int withoutFinal(int flags) {
        return (flags & ~ClassFile.ACC_FINAL) | ClassFile.ACC_SYNTHETIC | ClassFile.ACC_TRANSIENT;
    }

    private static boolean isComputed(FieldModel field) {
        return field.flags().has(AccessFlag.STATIC)
                && field.flags().has(AccessFlag.FINAL)
                && !field.flags().has(AccessFlag.SYNTHETIC)
                && !field.fieldName().equalsString("serialVersionUID")
                && field.findAttribute(Attributes.constantValue()).isEmpty();
    }

    /** The fields of an interface must be final. Java serialization derives a class's version from the other flags. */
    private static boolean mayLoseFinal(ClassModel type, FieldModel field) {
        if (type.flags().has(AccessFlag.INTERFACE)) return false;
        String parent = type.superclass().map(ClassEntry::asInternalName).orElseThrow();
        return field.flags().has(AccessFlag.PRIVATE)
                || parent.equals(RECORD)
                || parent.equals(ENUM)
                || type.fields().stream().anyMatch(each -> each.fieldName().equalsString("serialVersionUID"))
                || (!maySerialize(parent)
                        && type.interfaces().stream().noneMatch(each -> maySerialize(each.asInternalName())));
    }

    private static boolean maySerialize(String supertype) {
        try {
            return Serializable.class.isAssignableFrom(
                    Class.forName(supertype.replace('/', '.'), false, ClassLoader.getPlatformClassLoader()));
        } catch (ClassNotFoundException notOfTheJdk) {
            return true;
        }
    }

    private static boolean hasValueType(FieldModel field, CodeEntry entry) {
        if (!field.fieldTypeSymbol().isClassOrInterface())
            return field.fieldTypeSymbol().isPrimitive();
        String descriptor = field.fieldType().stringValue();
        String name = descriptor.substring(1, descriptor.length() - 1);
        if (VALUE_TYPES.matcher(name).matches()) return true;
        try {
            return entry.read(name + ".class")
                    .flatMap(file -> ClassFile.of().parse(file).superclass())
                    .filter(parent -> parent.name().equalsString(RECORD))
                    .isPresent();
        } catch (IOException unreadable) {
            return false; // loading that class reports it
        }
    }
}
