package io.mobula.serve.http;

/**
 * The first element of a replica's stream, if the route has chosen the status and the headers.
 *
 * @param answer has the header {@code content-type} if the further elements are bytes to send unchanged
 * @param isWhole whether it is the complete answer, so that no elements follow
 */
public record StreamHead(Answer answer, boolean isWhole) {}
