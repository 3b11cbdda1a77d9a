package io.mobula.run.reads;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.ThisProgram;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The short texts of Java work, from which it may build paths. They may be secrets, so a text is stored only if it is used as
 * a path.
 *
 * @param inCode the constants of the code that it reaches
 * @param inValues the texts and paths in its values
 */
public record JavaTexts(List<String> inCode, List<String> inValues) {
    public static final JavaTexts NONE = new JavaTexts(List.of(), List.of());

    private static final int MAX_CHARS = 300;
    private static final int MAX_IN_CODE = 2_000;
    private static final int MAX_IN_VALUES = 200;

    /** Has only names, so that it keeps no class loader alive. */
    private record Key(BodyCode code, Set<String> classes) {}

    /** A key names the program's classes, and its owner may be a class of the libraries that outlasts them. */
    private static volatile ClassValue<Map<Key, List<String>>> known = nothingKnown();

    static {
        ThisProgram.resetAtEachEnd(() -> known = nothingKnown());
    }

    private static ClassValue<Map<Key, List<String>>> nothingKnown() {
        return new ClassValue<>() {
            @Override
            protected Map<Key, List<String>> computeValue(Class<?> owner) {
                return new ConcurrentHashMap<>();
            }
        };
    }

    /** Collects the texts of one piece of work. Thread safety: one thread. */
    public static final class Builder {

        private final Set<String> inCode = new LinkedHashSet<>();
        private final Set<String> inValues = new LinkedHashSet<>();
        private final int maxInValues;

        /** Begins with these texts. There is room for as many further values. */
        public Builder(JavaTexts first) {
            inCode.addAll(first.inCode);
            inValues.addAll(first.inValues);
            maxInValues = inValues.size() + MAX_IN_VALUES;
        }

        /**
         * @param owner a class of the work's program
         * @param classes of the objects in its values
         */
        public void addCode(Body body, Class<?> owner, Set<Class<?>> classes) {
            var key = new Key(body.code(), classes.stream().map(Class::getName).collect(Collectors.toSet()));
            known.get(owner)
                    .computeIfAbsent(key, _ -> CodeHash.textsOf(body, classes))
                    .forEach(this::addConstant);
        }

        /** Adds a text of the code, or of its settings. */
        public void addConstant(String text) {
            if (inCode.size() < MAX_IN_CODE && mayBePartOfPath(text)) inCode.add(text);
        }

        /** Adds a part of a value if it is a text or a path. */
        public void addPart(@Nullable Object part) {
            boolean isText = part instanceof String || part instanceof Path || part instanceof File;
            if (isText && inValues.size() < maxInValues && mayBePartOfPath(String.valueOf(part)))
                inValues.add(String.valueOf(part));
        }

        public JavaTexts build() {
            return new JavaTexts(List.copyOf(inCode), List.copyOf(inValues));
        }
    }

    static boolean mayBePartOfPath(String text) {
        return !text.isBlank() && text.length() <= MAX_CHARS && text.indexOf('\n') < 0 && text.indexOf(0) < 0;
    }
}
