package io.mobula.durable;

/** A request of a process to a node about one durable value. */
public enum ValueRequest {
    /** Store the value on this node and on a second one. */
    SAVE,
    /** Store the value on this node. */
    STORE,
    /** Make sure that this node's folder has an undamaged copy. A process on the same machine will read it from there. */
    LOAD,
    /** End the claim on this node's copy, so that it is deleted as soon as no log names it. */
    UNCLAIM
}
