package io.mobula.folders;

import io.mobula.api.spi.Journal;
import io.mobula.durable.DurableValues;

/** The parts of a cluster in which the work of one project saves its files, and the key for its settings. */
public record FileStorage(Journal journal, DurableValues values, SettingsCipher cipher) {}
