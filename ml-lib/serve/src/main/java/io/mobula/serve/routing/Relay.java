package io.mobula.serve.routing;

/** The item of a request whose answer may stream to its client. */
public interface Relay {
    /** Whether the client already has a part of the answer. */
    boolean hasBegun();

    /** The same request for a shadow, whose answer is dropped. */
    Relay withoutClient();
}
