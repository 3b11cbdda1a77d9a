package io.mobula.api.spi;

import java.util.List;
import java.util.Optional;

/** The modules that {@code mobula --with} adds to a class path, as messages name them. */
public final class OptionalModules {
    private static final List<String> NAMES = List.of("data", "s3", "xgboost", "onnx", "djl");

    private OptionalModules() {}

    /** The module of a class or package, whose name may have dots or slashes. */
    public static Optional<String> of(String name) {
        String dotted = name.replace('/', '.') + ".";
        return NAMES.stream()
                .filter(module -> dotted.startsWith("io.mobula." + module + "."))
                .findFirst();
    }

    /** The sentence that says how to add missing modules, without its full stop. */
    public static String remedy(List<String> modules) {
        return "Start with `mobula --with %s`, or add the dependency io.mobula:mobula-%s"
                .formatted(String.join(",", modules), String.join(" and io.mobula:mobula-", modules));
    }

    /** The first words of a command that has the same modules as this class path, such as {@code mobula --with data}. */
    public static String command(String classPath) {
        List<String> added = NAMES.stream()
                .filter(module -> classPath.contains("/modules/" + module + "/mobula-" + module + "-"))
                .toList();
        return added.isEmpty() ? "mobula" : "mobula --with " + String.join(",", added);
    }
}
