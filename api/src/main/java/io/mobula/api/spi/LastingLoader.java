package io.mobula.api.spi;

/** A class loader that serves one program after another. Its classes count as classes of the running program (ADR 136). */
public interface LastingLoader {
    ClassLoader programLoader();

    /** The running program's loader in place of a lasting one, and any other loader as it is. */
    static ClassLoader resolve(ClassLoader loader) {
        return loader instanceof LastingLoader lasting ? lasting.programLoader() : loader;
    }
}
