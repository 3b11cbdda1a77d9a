package io.mobula.api.spi;

import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Finds a service of the runtime on the class path.
 *
 * <p>The search begins with the context class loader of the thread, because in an application server only that one may
 * have the runtime. Then it tries the loader of this API, because threads of a pool may have an unrelated context class
 * loader.
 */
final class ServiceLookup {
    private ServiceLookup() {}

    static <S> S find(Class<S> service) {
        return find(service, Thread.currentThread().getContextClassLoader(), ServiceLookup.class.getClassLoader());
    }

    static <S> S find(Class<S> service, @Nullable ClassLoader context, @Nullable ClassLoader own) {
        return inContext(service, context)
                .or(() -> ServiceLoader.load(service, own).findFirst())
                .orElseThrow(() -> new IllegalStateException(
                        "No Mobula runtime on the class path. Add the dependency io.mobula:mobula-runtime"));
    }

    private static <S> Optional<S> inContext(Class<S> service, @Nullable ClassLoader loader) {
        try {
            return ServiceLoader.load(service, loader).findFirst();
        } catch (ServiceConfigurationError ofAnotherApi) {
            return Optional.empty(); // the loader has a second copy of the API, and its runtime implements that copy
        }
    }
}
