package io.mobula.api.spi;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A body's read access to an environment variable or a system property. */
record SettingUse(Kind kind, String name, int line) {
    enum Kind {
        VARIABLE,
        PROPERTY
    }

    /** Variables that every process has. Programs expect that their values differ, so they cause no warning. */
    private static final Set<String> USUAL = Set.of("PATH", "HOME", "USER", "LANG", "TZ", "PWD", "TMPDIR", "HOSTNAME");

    private static final List<String> USUAL_PROPERTIES =
            List.of("java.", "os.", "user.", "file.", "line.", "path.", "sun.", "jdk.", "native.", "mobula.");

    private static final Set<String> PROPERTY_READERS = Set.of(
            "java/lang/System.getProperty",
            "java/lang/Integer.getInteger",
            "java/lang/Long.getLong",
            "java/lang/Boolean.getBoolean");

    /** Searches the body, the methods of its class that it calls, and the initialisers of the static fields that they read. */
    static List<SettingUse> read(Class<?> owner, BodyCode code) {
        var search = new Search(new ClassFiles(owner.getClassLoader()), new HashMap<>());
        var scan = new Scan(search);
        search.walk(code.owner(), code.name(), code.descriptor(), scan);
        return List.copyOf(scan.uses);
    }

    /** @param initialisers by the name of their class */
    private record Search(ClassFiles files, Map<String, Scan> initialisers) {
        void walk(String owner, String method, String descriptor, Scan scan) {
            files.find(owner).ifPresent(file -> new InstructionWalker(file, scan).method(method, descriptor));
        }

        List<SettingUse> behind(FieldInstruction field) {
            String owner = field.owner().asInternalName();
            Scan scan = initialisers.get(owner);
            if (scan == null) {
                scan = new Scan(this);
                initialisers.put(owner, scan); // first, because an initialiser may read its own fields
                walk(owner, "<clinit>", "()V", scan);
            }
            return scan.byField.getOrDefault(field.name().stringValue(), List.of());
        }
    }

    private static final class Scan implements InstructionWalker.Visitor {
        private final Search search;
        private final Set<SettingUse> uses = new LinkedHashSet<>();

        /** A static field depends on the uses since the assignment before its own. */
        private final Map<String, List<SettingUse>> byField = new HashMap<>();

        private final Set<SettingUse> unassigned = new LinkedHashSet<>();

        /** The constants since the last call. */
        private final List<String> texts = new ArrayList<>();

        private boolean followsAllVariables;

        Scan(Search search) {
            this.search = search;
        }

        @Override
        public void instruction(Instruction instruction, int line, boolean onThis) {
            switch (instruction) {
                case ConstantInstruction constant
                when constant.constantValue() instanceof String text -> texts.add(text);
                case InvokeInstruction call -> call(call, line);
                case FieldInstruction field
                when field.opcode() == Opcode.GETSTATIC ->
                    search.behind(field).forEach(use -> add(new SettingUse(use.kind, use.name, line)));
                case FieldInstruction field
                when field.opcode() == Opcode.PUTSTATIC -> {
                    byField.put(field.name().stringValue(), List.copyOf(unassigned));
                    unassigned.clear();
                }
                default -> {}
            }
        }

        private void call(InvokeInstruction call, int line) {
            String method = call.owner().asInternalName() + "." + call.name().stringValue();
            boolean isGetenv = method.equals("java/lang/System.getenv");
            boolean getsAllVariables = isGetenv && call.typeSymbol().parameterCount() == 0;
            boolean hasDefault = call.type().equalsString("(Ljava/lang/String;Ljava/lang/String;)Ljava/lang/String;");
            int name = texts.size() - (hasDefault ? 2 : 1);
            if (name >= 0) {
                if (isGetenv && !getsAllVariables) add(new SettingUse(Kind.VARIABLE, texts.get(name), line));
                if (PROPERTY_READERS.contains(method)) add(new SettingUse(Kind.PROPERTY, texts.get(name), line));
                if (followsAllVariables && method.startsWith("java/util/Map."))
                    add(new SettingUse(Kind.VARIABLE, texts.getFirst(), line));
            }
            followsAllVariables = getsAllVariables;
            texts.clear();
        }

        private void add(SettingUse use) {
            uses.add(use);
            unassigned.add(use);
        }
    }

    /** Whether this process has the variable or property, so that the body may expect it on the nodes, too. */
    boolean isSetHere() {
        return switch (kind) {
            case VARIABLE -> !USUAL.contains(name) && System.getenv(name) != null;
            case PROPERTY ->
                USUAL_PROPERTIES.stream().noneMatch(name::startsWith)
                        && System.getProperties().getProperty(name) != null;
        };
    }

    String value() {
        return Objects.toString(kind == Kind.VARIABLE ? System.getenv(name) : System.getProperty(name));
    }

    String worded() {
        return (kind == Kind.VARIABLE ? " reads the environment variable " : " reads the system property ") + name
                + (line == 0 ? "" : " in line " + line)
                + ": on a cluster it gets the value of the node's process, not of this program. Read it into a local variable,"
                + " and use that in the body";
    }
}
