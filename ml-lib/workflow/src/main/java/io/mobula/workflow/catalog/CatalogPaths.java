package io.mobula.workflow.catalog;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.files.Location;
import java.nio.file.Path;

/**
 * The rules for the paths of a catalog. Methods throw {@link IllegalArgumentException} for a wrong one. The messages do
 * not repeat it, because it might contain a password.
 */
public final class CatalogPaths {
    private CatalogPaths() {}

    public static boolean isUrl(String path) {
        return Location.of(path).isUrl();
    }

    @CanIgnoreReturnValue
    public static String check(String path) {
        if (path.isBlank() || path.chars().anyMatch(Character::isISOControl))
            throw new IllegalArgumentException("A path must not be blank or contain a control character");
        if (path.startsWith("~/"))
            throw new IllegalArgumentException(
                    "No shell reads a path of a catalog. Write the home folder in place of ~");
        if (path.contains("://") && (!path.matches("s3://[\\w.{}-]+(/.*)?") || path.matches("[^?]*\\?.*=.*")))
            throw new IllegalArgumentException(
                    "A location must be a path or like s3://bucket/folder, without a user, a password or a query. Each process finds its own credentials");
        return path;
    }

    /** {@link #resolve} drops a final slash, so such a pattern would find the files beside the folders that it names. */
    public static void checkEnd(String path) {
        if (hasWildcard(path) && path.endsWith("/") && !path.endsWith("**/"))
            throw new IllegalArgumentException(
                    "A path with wildcards cannot end with a slash, because it selects files. Add ** for the files in those folders, or remove the slash");
    }

    public static String checkStore(String address) {
        String[] parts = address.split("\\?", 2);
        check(parts[0]);
        if (parts.length == 2)
            for (String option : parts[1].split("&", -1))
                if (!isUrl(address) || !option.matches("(region|endpoint|credentials)=[^@?]+"))
                    throw new IllegalArgumentException(
                            "A store must be a path or like s3://bucket/folder?region=NAME&endpoint=URL, without a password");
        return address;
    }

    /** The root in a form that means the same in every process. */
    public static String root(String path) {
        return resolve(Path.of("").toAbsolutePath().toString(), check(path));
    }

    public static String resolve(String root, String path) {
        if (isUrl(path)) return path.replaceFirst("/$", "");
        if (!isUrl(root) || Path.of(path).isAbsolute())
            return Path.of(root).resolve(path).normalize().toString();
        String below = Path.of(path).normalize().toString().replace('\\', '/');
        if (below.equals("..") || below.startsWith("../"))
            throw new IllegalArgumentException(
                    "A path cannot lead out of a root in S3 with '..'. Give its whole address");
        return below.isEmpty() ? root : root + "/" + below;
    }

    static boolean hasWildcard(String path) {
        return path.contains("*") || path.contains("?");
    }
}
