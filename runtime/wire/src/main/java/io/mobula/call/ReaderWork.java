package io.mobula.call;

/** Runs tasks on the reading thread of an accepted session, before that thread waits for further input. */
@FunctionalInterface
public interface ReaderWork {
    /** Runs one task on this thread; false if there is none for it. */
    boolean runNext();
}
