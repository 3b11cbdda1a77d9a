package io.mobula.python.remote;

/** The kinds of messages, in the order of {@code mobula._remote.messages.Kind}, which describes their parts. */
enum Kind {
    // From Python, without an answer.
    DROP,
    OPTIONS,
    CODE,
    SUBMIT,
    CALL,
    CANCEL,
    ABANDON,

    // From Python, with an answer.
    ADDRESS,
    CONNECT,
    ROOM,
    PUT,
    BEGIN_PUT,
    END_PUT,
    GET,
    WAIT,
    NEXT,
    START,
    FIND,
    DESCRIBE,
    KILL,
    RESERVE,
    UNRESERVE,
    NODES,
    CONTEXT,
    OWN_HANDLE,
    SYNC,
    AWAIT_OUTPUT,

    // From Python, about actors by key.
    DEFINE_KEYS,
    LIST_KEYS,
    NEXT_KEYS,
    REMOVE_KEYS,
    CALL_KEY,
    DELETE_KEY,
    EXIT_KEY,
    SET_TIMER,

    // From a worker, about one call. Java also sends PRINTED to a program.
    PRINTED,
    BLOCKED,
    RESUMED,
    YIELDED,
    IN_TURN,
    RETURNED,
    RAISED,
    EXITED,

    // From Java.
    ANSWER,
    FAILURE,
    RUN,
    STOP
}
