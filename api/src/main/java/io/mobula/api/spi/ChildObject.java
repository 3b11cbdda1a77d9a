package io.mobula.api.spi;

/** The object of a key whose state lives in a child process, such as a Python worker. One thread at a time uses it. */
public interface ChildObject {
    /** Called before each call but the first. Returns false if the key needs a new object. */
    boolean beginCall();

    /** Called when the state of a call has been taken. Returns false if the key should sleep now. */
    boolean endCall();
}
