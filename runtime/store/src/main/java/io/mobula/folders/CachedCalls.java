package io.mobula.folders;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows the cache of {@code joblib.Memory}. A hash stands for each call, so the entry of any machine serves. */
final class CachedCalls {
    /** The code of the cached function. It lies beside the folders of the calls. */
    private static final String CODE = "func_code.py";

    private static final Pattern OF_CALL = Pattern.compile("(.*/)\\p{XDigit}{32}/(?:output\\.pkl|metadata\\.json)?");

    private CachedCalls() {}

    static boolean isResult(Path file) {
        Matcher call = OF_CALL.matcher(file.toString());
        return call.matches() && Files.exists(Path.of(call.group(1), CODE));
    }

    /** The withheld paths without those of a cache. Work that lacks one computes it again, so it needs no placeholder. */
    static List<String> leaveOut(List<String> withheld, Path copy) {
        Set<String> all = Set.copyOf(withheld);
        return withheld.stream()
                .filter(path -> !path.endsWith("/" + CODE))
                .filter(path -> {
                    Matcher call = OF_CALL.matcher(path);
                    if (!call.matches()) return true;
                    String code = call.group(1) + CODE;
                    return !all.contains(code) && !Files.exists(copy.resolve(code));
                })
                .toList();
    }
}
