package io.mobula.run.exec;

/** One of Mobula's own bodies, which knows the language of the code that it calls. */
public interface Debuggable {
    Debugger debugger();
}
