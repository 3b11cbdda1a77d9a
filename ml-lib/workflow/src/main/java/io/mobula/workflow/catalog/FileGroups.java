package io.mobula.workflow.catalog;

import io.mobula.workflow.AssetLocation.Format;
import io.mobula.workflow.spi.Glob;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Decides which files of a folder form one asset, by their names alone. Pure. */
final class FileGroups {
    private static final Pattern DATE = Pattern.compile("(?<!\\d)\\d{4}-\\d\\d-\\d\\d(?!\\d)");
    /** The name of a part has a number, and with some tools a random text. */
    private static final Pattern PART = Pattern.compile("part-\\d[^.]*");

    /** @param path a file, a folder, or a pattern that matches exactly the files */
    record Group(String path, Format format, List<String> files) {
        static Group of(String file) {
            return new Group(file, Format.of(file), List.of(file));
        }

        /** The path with a partition in place of its date, if the files differ only in that. */
        Optional<String> byDay() {
            List<String> paths = files.stream()
                    .map(file -> DATE.matcher(file).replaceAll("{partition}"))
                    .distinct()
                    .toList();
            return files.size() > 1 && paths.size() == 1 ? Optional.of(paths.getFirst()) : Optional.empty();
        }
    }

    private FileGroups() {}

    /** @param files relative paths with slashes */
    static List<Group> of(NavigableSet<String> files) {
        var withTables = new HashSet<String>();
        for (String file : files) if (Format.of(file) != Format.BYTES) withTables.addAll(folders(file));
        var byFolder = new TreeMap<String, List<String>>();
        var byShape = new TreeMap<String, List<String>>();
        for (String file : files) {
            Optional<String> folder = outermost(file, withTables);
            Map<String, List<String>> groups = folder.isPresent() ? byFolder : byShape;
            groups.computeIfAbsent(folder.orElseGet(() -> shape(file)), _ -> new ArrayList<>())
                    .add(file);
        }
        var groups = new ArrayList<Group>();
        byFolder.forEach((folder, inside) ->
                groups.add(inside.size() == 1 ? Group.of(inside.getFirst()) : new Group(folder, Format.BYTES, inside)));
        byShape.forEach((shape, alike) -> pattern(shape, alike, files)
                .ifPresentOrElse(
                        path -> groups.add(new Group(path, Format.of(alike.getFirst()), alike)),
                        () -> alike.forEach(file -> groups.add(Group.of(file)))));
        return groups;
    }

    private static List<String> folders(String file) {
        var folders = new ArrayList<String>();
        for (int end = file.indexOf('/'); end >= 0; end = file.indexOf('/', end + 1))
            folders.add(file.substring(0, end));
        return folders;
    }

    /** The largest folder around the file that holds no table. */
    private static Optional<String> outermost(String file, Set<String> withTables) {
        return folders(file).stream()
                .filter(folder -> !withTables.contains(folder))
                .findFirst();
    }

    /** The path with wildcards for its dates, and for the numbers in the file's name. */
    private static String shape(String file) {
        if (CatalogPaths.hasWildcard(file)) return "/" + file; // no other shape begins so
        String dated = DATE.matcher(file).replaceAll("????-??-??");
        int name = dated.lastIndexOf('/') + 1;
        int dot = dated.indexOf('.', name);
        int end = dot < 0 ? dated.length() : dot;
        String stem = dated.substring(name, end);
        return dated.substring(0, name)
                + (PART.matcher(stem).matches() ? "part-*" : stem.replaceAll("\\d+", "*"))
                + dated.substring(end);
    }

    /** A pattern that takes no other file: the shape, or else one with a single character for each digit. */
    private static Optional<String> pattern(String shape, List<String> alike, NavigableSet<String> all) {
        if (alike.size() < 2) return Optional.empty();
        String first = alike.getFirst();
        int name = first.lastIndexOf('/') + 1;
        String narrow = shape.substring(0, name) + first.substring(name).replaceAll("\\d", "?");
        for (String pattern : List.of(shape, narrow)) {
            Glob glob = Glob.of("/" + pattern);
            String fixed = pattern.split("[*?]", 2)[0];
            List<String> matches = all.subSet(fixed, fixed + Character.MAX_VALUE).stream()
                    .filter(file -> glob.matches(file.substring(glob.folder().length() - 1)))
                    .toList();
            if (matches.equals(alike)) return Optional.of(pattern);
        }
        return Optional.empty();
    }
}
