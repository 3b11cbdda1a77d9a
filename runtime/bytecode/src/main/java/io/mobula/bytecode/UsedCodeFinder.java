package io.mobula.bytecode;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.UsedCode;
import io.mobula.api.spi.UsedCode.Extent;
import io.mobula.api.spi.UsedCode.Roots;
import io.mobula.bytecode.Instructions.Range;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes a {@link UsedCode}. It watches the instructions that a {@link ReachedCode} hashes, and leads it to the code
 * that no instruction names. Confined to one thread.
 */
final class UsedCodeFinder implements ReachedCode.Observer {
    /** With more classes the whole program counts, because a jar may contain all libraries of its program. */
    private static final int MAX_CLASSES = 2_000;

    private static final Pattern CLASS_NAME = Pattern.compile("([\\w$]+\\.)*[A-Z][\\w$]*");
    /** Annotations that let a library search for classes, or take their names from data. */
    private static final Pattern FINDS_CLASSES = Pattern.compile(".*(Scan|SpringBoot|TypeInfo|AutoConfiguration)\\w*");
    /** The methods that the value codec calls on an object. */
    private static final Set<String> CODEC_HOOKS =
            Set.of("writeObject", "readObject", "writeReplace", "readResolve", "writeExternal", "readExternal");

    private final ClassFiles files;
    private final ProgramClasses classes;
    private final ReachedCode reached;
    private final StaticReads statics;
    private final Set<String> rootEntries = new HashSet<>();
    private final Set<String> rootPrefixes = new HashSet<>();
    private final Map<String, String> homes = new LinkedHashMap<>();
    private final Set<String> packages = new TreeSet<>();
    private final Set<String> initialised = new HashSet<>();
    private final Set<String> exposed = new HashSet<>();
    /** Classes that count as a whole once the code uses reflection. */
    private final ArrayDeque<String> visible = new ArrayDeque<>();
    /** Strings that count as names of classes once the code uses reflection. */
    private final ArrayDeque<String> texts = new ArrayDeque<>();

    private final Set<String> constants = new HashSet<>();
    private final Set<String> lambdaTypes = new HashSet<>();
    private final SortedSet<String> resources = new TreeSet<>();
    private final SortedSet<String> variables = new TreeSet<>();
    private final SortedSet<String> properties = new TreeSet<>();
    private Extent extent = Extent.CODE;
    private boolean reflects;
    private boolean mayWalk;
    private boolean startsPrograms;
    private int classCount;

    private UsedCodeFinder(ClassLoader loader) {
        files = new ClassFiles(loader);
        classes = new ProgramClasses(files, this::belongs);
        reached = new ReachedCode(classes, this);
        statics = new StaticReads(classes);
    }

    static UsedCode find(Roots roots, ClassLoader loader) {
        return new UsedCodeFinder(loader).find(roots);
    }

    private UsedCode find(Roots roots) {
        List<String> types =
                roots.types().stream().map(UsedCodeFinder::internal).toList();
        Stream.concat(roots.methods().stream().map(BodyCode::owner), types.stream())
                .forEach(this::root);
        for (BodyCode method : roots.methods()) {
            reached.start(method);
            invoke(method.owner(), method.name(), MethodTypeDesc.ofDescriptor(method.descriptor()), Optional.empty());
        }
        for (String object : roots.objects()) {
            String name = internal(object);
            if (!isMobula(name)) call(name, "<init>", Optional.empty());
            reached.receiver(name);
            classes.find(name).ifPresent(this::enumConstants);
        }
        types.forEach(this::expose);
        texts.addAll(roots.texts());
        for (reached.finish(); reflects && !(visible.isEmpty() && texts.isEmpty()); reached.finish()) {
            if (visible.isEmpty()) exposeNamed(texts.remove());
            else expose(visible.remove());
        }
        if (startsPrograms)
            variables.addAll(constants.stream().flatMap(UsedCode::variablesIn).toList());
        return new UsedCode(
                reached.finish(),
                extent,
                mayWalk || extent != Extent.CODE,
                List.copyOf(homes.values()),
                statics.fields(),
                Set.copyOf(lambdaTypes),
                resources.stream().flatMap(this::resourceNames).distinct().toList(),
                List.copyOf(variables),
                List.copyOf(properties));
    }

    private static String internal(String binaryName) {
        return binaryName.replace('.', '/');
    }

    private boolean isMobula(String name) {
        return ProgramClasses.isMobula(files, name);
    }

    private void root(String name) {
        if (ClassFiles.ofTheJdk(name) || isMobula(name)) return;
        files.entry(name).ifPresentOrElse(rootEntries::add, () -> widen(Extent.UNKNOWN));
        rootPrefixes.add(ClassFiles.prefix(name));
    }

    /** Whether the class belongs to the program: it is in no jar, in the jar of a root, or has a root's package prefix. */
    private boolean belongs(String name) {
        Optional<String> entry = files.entry(name).filter(_ -> !isMobula(name));
        if (entry.isEmpty()) return false;
        boolean isOwn = !entry.get().startsWith("jar:")
                || rootEntries.contains(entry.get())
                || rootPrefixes.contains(ClassFiles.prefix(name));
        if (!isOwn || OutsideCall.isLogging(name) || ProgramClasses.isOptionalModule(files, name)) return false;
        homes.putIfAbsent(entry.get(), name + ".class");
        packages.add(name.substring(0, name.lastIndexOf('/') + 1));
        if (++classCount > MAX_CLASSES) widen(Extent.PROGRAM);
        return classCount <= MAX_CLASSES;
    }

    private void widen(Extent wider) {
        if (wider.compareTo(extent) > 0) extent = wider;
        reflects = true;
    }

    /** A name may be relative to the package of any class, because the analysis does not know which class is asked. */
    private Stream<String> resourceNames(String name) {
        if (name.equals(UsedCode.ANY)) return Stream.of(name);
        if (name.startsWith("/")) return Stream.of(name.substring(1));
        return Stream.concat(Stream.of(name), packages.stream().map(folder -> folder + name));
    }

    @Override
    public void hashed(List<Instruction> code, Set<Integer> jumpTargets) {
        statics.addFrom(code);
        for (int i = 0; i < code.size(); i++) {
            switch (code.get(i)) {
                case ConstantInstruction load -> constant(load.constantValue(), code.subList(i + 1, code.size()));
                case FieldInstruction field -> call(field.owner().asInternalName(), "", Optional.empty());
                case InvokeInstruction call ->
                    invoke(
                            call.owner().asInternalName(),
                            call.name().stringValue(),
                            call.typeSymbol(),
                            firstArgument(code, i, jumpTargets));
                case InvokeDynamicInstruction site -> lambda(site);
                default -> {}
            }
        }
    }

    /** The first argument of the call at this index, if it is a string, and all arguments are constants. */
    private static Optional<String> firstArgument(List<Instruction> code, int index, Set<Integer> jumpTargets) {
        int first = index - ((InvokeInstruction) code.get(index)).typeSymbol().parameterCount();
        if (first < 0 || first == index) return Optional.empty();
        for (int i = first; i < index; i++)
            if (!(code.get(i) instanceof ConstantInstruction) || jumpTargets.contains(i + 1)) return Optional.empty();
        return ((ConstantInstruction) code.get(first)).constantValue() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    private void constant(ConstantDesc constant, List<Instruction> after) {
        if (constant instanceof String text) {
            texts.add(text);
            constants.add(text);
        }
        if (!(constant instanceof ClassDesc type)) return;
        String name = internal(type);
        classes.find(name).ifPresent(this::enumConstants);
        boolean onlyNamed = after.stream()
                .dropWhile(next -> next instanceof ConstantInstruction load && load.constantValue() instanceof String)
                .limit(1)
                .anyMatch(next -> next instanceof InvokeInstruction call
                        && OutsideCall.needsOnlyName(
                                call.owner().asInternalName(), call.name().stringValue()));
        if (!onlyNamed) visible.add(name);
    }

    private void enumConstants(ClassModel type) {
        reached.enumConstants(type);
        for (FieldModel field : type.fields())
            if (field.flags().has(AccessFlag.ENUM))
                statics.add(type.thisClass().asInternalName(), field.fieldName().stringValue());
    }

    private static String internal(ClassDesc type) {
        if (type.isArray()) return internal(type.componentType());
        String descriptor = type.descriptorString();
        return type.isPrimitive() ? "java/lang/Object" : descriptor.substring(1, descriptor.length() - 1);
    }

    private void lambda(InvokeDynamicInstruction site) {
        String type = internal(site.typeSymbol().returnType());
        lambdaTypes.add(type.replace('/', '.'));
        reached.receiver(type);
        for (ConstantDesc argument : site.bootstrapArgs())
            if (argument instanceof String joined) constants.add(joined);
            else if (argument instanceof DirectMethodHandleDesc method)
                invoke(internal(method.owner()), method.methodName(), method.invocationType(), Optional.empty());
    }

    private void invoke(String owner, String name, MethodTypeDesc type, Optional<String> constant) {
        startsPrograms |= OutsideCall.startsProgram(owner, name);
        mayWalk |= ClassFiles.ofTheJdk(owner) && OutsideCall.mayWalk(owner, name, type);
        call(owner, name, constant);
    }

    /** Notes the use of a class's member. */
    private void call(String owner, String name, Optional<String> constant) {
        if (classes.find(owner).isPresent()) {
            classes.withSupertypes(owner).forEach(this::initialise);
            return;
        }
        String named = constant.orElse(UsedCode.ANY);
        switch (isMobula(owner) ? OutsideCall.ofMobula(owner) : OutsideCall.of(owner, name)) {
            case PLAIN -> {}
            case REFLECTION -> reflects = true;
            case LIBRARY -> widen(Extent.LIBRARIES);
            case ANY_CLASS -> widen(Extent.PROGRAM);
            case CLASS_BY_NAME -> {
                constant.ifPresentOrElse(text -> visible.add(internal(text)), () -> widen(Extent.PROGRAM));
                reflects = true;
            }
            case RESOURCE -> resources.add(named);
            case VARIABLE -> variables.add(named);
            case PROPERTY -> properties.add(named);
        }
    }

    /** Reaches the static blocks of a class, which run at its first use, and the libraries that it inherits from. */
    private void initialise(ClassModel type) {
        if (!initialised.add(type.thisClass().asInternalName())) return;
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(parent -> parent.asInternalName())
                .filter(parent -> !ClassFiles.ofTheJdk(parent) && !isMobula(parent))
                .forEach(parent -> call(parent, "", Optional.empty()));
        ClassFiles.method(type, "<clinit>", "()V").ifPresent(method -> {
            var initialiser = new ClassInitialiser(type, method);
            for (Range statement : initialiser.otherStatements()) reached.code(initialiser.code(), statement);
        });
    }

    /** The fields of an object count, and so does the code that the value codec runs for it. */
    @Override
    public void created(List<ClassModel> withSupertypes) {
        for (ClassModel type : withSupertypes) {
            visible.add(type.thisClass().asInternalName());
            for (FieldModel field : type.fields())
                if (!field.flags().has(AccessFlag.STATIC) && !field.flags().has(AccessFlag.SYNTHETIC))
                    reached.addType(field.fieldName().stringValue() + " "
                            + field.fieldType().stringValue() + field.flags().flagsMask());
            boolean isRecord = type.superclass()
                    .filter(parent -> parent.name().equalsString("java/lang/Record"))
                    .isPresent();
            type.methods().stream()
                    .filter(method -> CODEC_HOOKS.contains(method.methodName().stringValue())
                            || (isRecord && method.methodName().equalsString("<init>")))
                    .forEach(reached::reach);
        }
    }

    private void exposeNamed(String text) {
        if (text.length() > 500) return;
        String name = internal(text);
        if (text.contains(".") && packages.stream().anyMatch(own -> own.startsWith(name + "/")))
            widen(Extent.PROGRAM); // a library may search the package
        if (CLASS_NAME.matcher(text).matches() && classes.find(name).isPresent()) expose(name);
    }

    /** Lets a whole class count, with the classes that its members mention. */
    private void expose(String name) {
        if (!exposed.add(name) || ClassFiles.ofTheJdk(name) || isMobula(name)) return;
        reflects = true;
        call(name, "", Optional.empty());
        classes.find(name).ifPresent(this::expose);
    }

    private void expose(ClassModel type) {
        String name = type.thisClass().asInternalName();
        var outline = new ClassOutline(type);
        reached.addType(name);
        outline.lines.forEach(reached::add);
        reached.receiver(name);
        type.methods().stream().filter(ClassOutline::isMember).forEach(reached::reach);
        for (FieldModel field : type.fields()) {
            if (!field.flags().has(AccessFlag.STATIC) || field.flags().has(AccessFlag.SYNTHETIC)) continue;
            reached.initialisation(type, field);
            statics.add(name, field.fieldName().stringValue());
        }
        visible.addAll(outline.mentioned);
        texts.addAll(outline.texts);
        String packageInfo = name.substring(0, name.lastIndexOf('/') + 1) + "package-info";
        if (classes.find(packageInfo).isPresent()) visible.add(packageInfo);
        if (outline.annotations.stream().anyMatch(FINDS_CLASSES.asMatchPredicate())) widen(Extent.PROGRAM);
    }
}
