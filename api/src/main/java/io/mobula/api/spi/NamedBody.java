package io.mobula.api.spi;

/** A record that is the body of many different tasks, and names them itself unless the caller does. */
public interface NamedBody {
    String taskName();
}
