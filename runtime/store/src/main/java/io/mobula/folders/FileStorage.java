package io.mobula.folders;

import io.mobula.api.spi.Journal;
import io.mobula.durable.DurableValues;

/** The parts of a cluster in which the work of one project saves its files. */
public record FileStorage(Journal journal, DurableValues values) {}
