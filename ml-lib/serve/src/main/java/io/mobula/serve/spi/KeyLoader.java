package io.mobula.serve.spi;

/** Creates the objects of keys. A {@link ProcessOwner} implements it if one process can hold the objects of all keys. */
@FunctionalInterface
public interface KeyLoader {
    /** May run for several keys at the same time. If the result is {@code AutoCloseable}, it is closed when it is dropped. */
    Object load(String key) throws Exception;
}
