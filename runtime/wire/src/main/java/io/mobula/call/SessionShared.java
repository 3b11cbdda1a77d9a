package io.mobula.call;

/** The parts that all sessions of a process share. */
record SessionShared(
        SessionHandler handler, SessionLimits limits, SilenceRule silence, ChunkPool chunks, IdleWires idle) {}
