package io.mobula.api.spi;

import java.util.Set;

/**
 * The files and folders whose paths are written in the code that a body reaches, or in its constants.
 *
 * @param read the paths that the code passes to a method which reads files
 * @param written the paths that it passes to a method which may change files
 */
public record FileUse(Set<String> read, Set<String> written) {
    /**
     * Cost: milliseconds for each call.
     *
     * @param objectClasses as for {@link CodeHash#ofOverrides}
     */
    public static FileUse of(Body body, Set<Class<?>> objectClasses) {
        return InstalledAnalysis.get().fileUse(body.resolved().owner, body.code(), CodeHash.sortedNames(objectClasses));
    }
}
