package io.mobula.run.cache;

/** A value that holds code, such as a Python project. Assets of release {@code bab90e384} are compared by all of it. */
public interface CapturedCode {
    /** Changes whenever the code does. */
    String codeVersion();
}
