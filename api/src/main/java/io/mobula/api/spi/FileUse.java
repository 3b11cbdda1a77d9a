package io.mobula.api.spi;

import java.util.Set;

/** Only the libraries of a running program of release 0.5.0 call this class. It names no paths. */
public record FileUse(Set<String> read, Set<String> written) {
    public static FileUse of(Body body, Set<Class<?>> objectClasses) {
        return new FileUse(Set.of(), Set.of());
    }
}
