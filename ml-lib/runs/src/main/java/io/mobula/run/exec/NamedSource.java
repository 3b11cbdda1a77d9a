package io.mobula.run.exec;

/** A part of a loaded body that holds one dependency. */
public interface NamedSource {
    /** The dependency as the workflow file writes it, such as {@code input.rate}. */
    String name();
}
