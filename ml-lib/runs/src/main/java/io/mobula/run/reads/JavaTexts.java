package io.mobula.run.reads;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.FileUse;
import io.mobula.run.reuse.JobEnd;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The short texts of Java work, from which it may build paths. They may be secrets, so a text is stored only if it is used as
 * a path.
 *
 * @param inCode the constants of the code that it reaches
 * @param inValues the texts and paths in its values
 * @param read the {@linkplain FileUse#read paths that its code reads}
 * @param written the {@linkplain FileUse#written paths that its code may write}
 */
public record JavaTexts(List<String> inCode, List<String> inValues, List<String> read, List<String> written) {

    public static final JavaTexts NONE = new JavaTexts(List.of(), List.of(), List.of(), List.of());

    private static final int MAX_CHARS = 300;
    private static final int MAX_IN_CODE = 2_000;
    private static final int MAX_IN_VALUES = 200;

    /** Has only names, so that it keeps no class loader alive. */
    private record Key(BodyCode code, Set<String> classes) {}

    private record OfBody(List<String> texts, FileUse files) {}

    /** A key names the program's classes, and its owner may be a class of the libraries that outlasts them. */
    private static volatile ClassValue<Map<Key, OfBody>> known = nothingKnown();

    static {
        JobEnd.always(() -> known = nothingKnown());
    }

    private static ClassValue<Map<Key, OfBody>> nothingKnown() {
        return new ClassValue<>() {
            @Override
            protected Map<Key, OfBody> computeValue(Class<?> owner) {
                return new ConcurrentHashMap<>();
            }
        };
    }

    /** Collects the texts of one piece of work. Thread safety: one thread. */
    public static final class Builder {

        private final Set<String> inCode = new LinkedHashSet<>();
        private final Set<String> inValues = new LinkedHashSet<>();
        private final Set<String> read = new TreeSet<>();
        private final Set<String> written = new TreeSet<>();
        private final int maxInValues;

        /** Begins with these texts. There is room for as many further values. */
        public Builder(JavaTexts first) {
            inCode.addAll(first.inCode);
            inValues.addAll(first.inValues);
            read.addAll(first.read);
            written.addAll(first.written);
            maxInValues = inValues.size() + MAX_IN_VALUES;
        }

        /**
         * @param owner a class of the work's program
         * @param classes of the objects in its values
         */
        public void addCode(Body body, Class<?> owner, Set<Class<?>> classes) {
            var key = new Key(body.code(), classes.stream().map(Class::getName).collect(Collectors.toSet()));
            OfBody found = known.get(owner)
                    .computeIfAbsent(key, _ -> new OfBody(texts(body, classes), FileUse.of(body, classes)));
            for (String text : found.texts) if (inCode.size() < MAX_IN_CODE && mayBePartOfPath(text)) inCode.add(text);
            read.addAll(found.files.read());
            for (String text : found.files.written()) if (mayBePartOfPath(text)) written.add(text);
        }

        private static List<String> texts(Body body, Set<Class<?>> classes) {
            try {
                return CodeHash.textsOf(body, classes);
            } catch (LinkageError nodeOfEarlierRelease) {
                return List.of();
            }
        }

        /** Adds a part of a value if it is a text or a path. */
        public void addPart(@Nullable Object part) {
            boolean isText = part instanceof String || part instanceof Path || part instanceof File;
            if (isText && inValues.size() < maxInValues && mayBePartOfPath(String.valueOf(part)))
                inValues.add(String.valueOf(part));
        }

        public JavaTexts build() {
            return new JavaTexts(List.copyOf(inCode), List.copyOf(inValues), List.copyOf(read), List.copyOf(written));
        }
    }

    /** The existing files and folders that the code reads and does not write. */
    public List<Path> data() {
        Set<Path> outputs = paths(written);
        return paths(read).stream()
                .filter(path -> !outputs.contains(path) && Files.exists(path) && PathTexts.mayBeData(path))
                .toList();
    }

    /** The paths that the code both reads and writes, such as a file with the best score so far. */
    Set<Path> updated() {
        Set<Path> both = paths(read);
        both.retainAll(paths(written));
        return both;
    }

    static Set<Path> paths(Collection<String> texts) {
        return texts.stream()
                .flatMap(text -> PathTexts.parse(text).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static boolean mayBePartOfPath(String text) {
        return !text.isBlank() && text.length() <= MAX_CHARS && text.indexOf('\n') < 0 && text.indexOf(0) < 0;
    }
}
