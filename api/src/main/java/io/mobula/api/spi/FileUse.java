package io.mobula.api.spi;

import java.util.Set;

/**
 * Only for the libraries of release {@code bab90e384}, which a job may bring to a newer node. Others use {@link
 * CodeHash#textsOf}.
 *
 * @param read the texts in the code of a body that may be paths
 * @param written empty
 */
public record FileUse(Set<String> read, Set<String> written) {

    public static FileUse of(Body body, Set<Class<?>> objectClasses) {
        return InstalledAnalysis.get().fileUse(body.resolved().owner, body.code(), CodeHash.sortedNames(objectClasses));
    }
}
