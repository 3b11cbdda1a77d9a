package io.mobula.bytecode;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ClassFiles;
import io.mobula.bytecode.ProgramCode.Declared;
import io.mobula.bytecode.StaticAccess.Kind;
import java.lang.classfile.ClassFile;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the static fields that make a body behave differently on a cluster than in a single JVM.
 *
 * <p>There are two cases: the body reads a field that other code of the program assigns or changes, or the body changes
 * a field that other code reads. A field that only the class initialiser sets is fine, because it is the same in every
 * process. A field that only the body's own code fills is a cache, and fine, too.
 */
final class StaticUseFinder {
    private static final Set<String> HANDLES =
            Set.of("Lio/mobula/api/Mobula;", "Lio/mobula/api/ObjectRef;", "Lio/mobula/api/Ref;");
    private static final Pattern JSHELL_WRAPPER = Pattern.compile("REPL/\\$JShell\\$[^$]+");

    /**
     * Caches the code of each class's program, because reading it takes time and other bodies of the class need it too.
     */
    private static final ClassValue<SoftReference<ProgramCode>[]> CODE = new ClassValue<>() {
        @Override
        @SuppressWarnings({"unchecked", "rawtypes"}) // an array of generics
        protected SoftReference<ProgramCode>[] computeValue(Class<?> owner) {
            return new SoftReference[1];
        }
    };

    private final ProgramCode program;
    private final String owner;
    private final Map<String, List<StaticAccess>> elsewhere = new HashMap<>();

    private StaticUseFinder(ProgramCode program, String owner) {
        this.program = program;
        this.owner = owner;
    }

    /**
     * Checks one body. The bodies of an optional module are left out: they lead only to its own many classes.
     *
     * @param around further classes of the program that the body's class may not mention, such as its callers
     */
    static List<StaticUse> read(Class<?> owner, BodyCode code, Collection<Class<?>> around) {
        if (ProgramClasses.isOptionalModule(new ClassFiles(owner.getClassLoader()), code.owner())) return List.of();
        SoftReference<ProgramCode>[] kept = CODE.get(owner);
        synchronized (kept) {
            ProgramCode program = kept[0] == null ? null : kept[0].get();
            if (program == null) {
                program = ProgramCode.of(owner, around);
                kept[0] = new SoftReference<>(program);
            }
            return new StaticUseFinder(program, code.owner())
                    .uses(program.reachedFrom(ProgramCode.key(code.owner(), code.name(), code.descriptor())));
        }
    }

    private List<StaticUse> uses(Set<String> reached) {
        for (StaticAccess access : program.accessesElsewhere(reached))
            program.declaration(access)
                    .ifPresent(field -> elsewhere
                            .computeIfAbsent(field.key(), _ -> new ArrayList<>())
                            .add(access));
        Map<Declared, List<StaticAccess>> here = new LinkedHashMap<>();
        Map<String, Declared> fields = new HashMap<>();
        for (StaticAccess access : program.accesses(reached))
            program.declaration(access)
                    .ifPresent(field -> here.computeIfAbsent(
                                    fields.computeIfAbsent(field.key(), _ -> field), _ -> new ArrayList<>())
                            .add(access));
        return here.entrySet().stream()
                .flatMap(entry -> judge(entry.getKey(), entry.getValue()).stream())
                .toList();
    }

    private Optional<StaticUse> judge(Declared field, List<StaticAccess> here) {
        List<StaticAccess> others = elsewhere.getOrDefault(field.key(), List.of());
        boolean isFinal = (field.field().flags().flagsMask() & ClassFile.ACC_FINAL) != 0;
        if (isFinal && HANDLES.contains(field.field().fieldType().stringValue()))
            return use(here, Kind.READS, StaticUse.Kind.READS_HANDLE);
        if (ProgramCode.any(here, Kind.DRAWS) && program.isSeeded(field))
            return use(here, Kind.DRAWS, StaticUse.Kind.DRAWS);
        boolean othersRead = ProgramCode.any(others, Kind.READS);
        if (ProgramCode.any(here, Kind.ASSIGNS) && othersRead) return use(here, Kind.ASSIGNS, StaticUse.Kind.ASSIGNS);
        if (ProgramCode.any(here, Kind.CHANGES) && othersRead) return use(here, Kind.CHANGES, StaticUse.Kind.CHANGES);
        // A jshell variable is a static field, but its value travels with the body.
        if (JSHELL_WRAPPER.matcher(field.holder()).matches()) return Optional.empty();
        if (ProgramCode.any(others, Kind.ASSIGNS)) return use(here, Kind.READS, StaticUse.Kind.READS_ASSIGNABLE);
        if (ProgramCode.any(others, Kind.CHANGES)) return use(here, Kind.READS, StaticUse.Kind.READS_CHANGED);
        return Optional.empty();
    }

    private Optional<StaticUse> use(List<StaticAccess> here, Kind kind, StaticUse.Kind found) {
        return here.stream()
                .filter(access -> access.kind() == kind)
                .findFirst()
                .map(access -> new StaticUse(
                        access.holder(),
                        simple(access.holder()) + "." + access.field(),
                        access.line(),
                        place(access.method()),
                        found));
    }

    /** The class that contains the access. Empty if it is the body's own class. */
    private String place(String method) {
        String type = method.substring(0, method.indexOf('.'));
        return type.equals(owner) ? "" : simple(type);
    }

    private static String simple(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
    }
}
