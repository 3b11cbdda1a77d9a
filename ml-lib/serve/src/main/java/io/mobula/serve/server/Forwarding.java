package io.mobula.serve.server;

import io.mobula.serve.http.RouteKey;

/** The ways in which a request is passed on to a server. */
public enum Forwarding {
    PLAIN,
    /** The client asks for a WebSocket. */
    WEBSOCKET,
    /** A request of OpenAI's API, whose tokens are counted. */
    OPENAI;

    /** The way of a route's requests, unless they ask for a WebSocket. */
    static Forwarding of(RouteKey route) {
        return route.kind() == RouteKey.Kind.OPENAI ? OPENAI : PLAIN;
    }
}
