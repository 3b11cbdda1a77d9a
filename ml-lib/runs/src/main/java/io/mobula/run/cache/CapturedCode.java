package io.mobula.run.cache;

/** A value that holds code, such as a Python project. The version of a step's code covers all of it. */
public interface CapturedCode {
    /** Changes whenever the code does. */
    String codeVersion();
}
