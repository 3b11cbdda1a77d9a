package io.mobula.run.cache;

/** A value that holds code, such as a Python project. It counts for the version of an asset whose body captures it. */
public interface CapturedCode {
    /** Changes whenever the code does. */
    String codeVersion();
}
