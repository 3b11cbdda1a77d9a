package io.mobula.serve.server;

/** The ways in which a request is passed on to a server. */
public enum Forwarding {
    PLAIN,
    /** The client asks for a WebSocket. */
    WEBSOCKET,
    /** A request of OpenAI's API, whose tokens are counted. */
    OPENAI
}
