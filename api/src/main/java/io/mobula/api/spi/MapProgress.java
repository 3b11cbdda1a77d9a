package io.mobula.api.spi;

import java.util.Optional;

/**
 * How far a map is, in items.
 *
 * @param id tells the map from the others of its process
 * @param total empty if the input does not tell its size
 * @param failure the exception with which an item has ended the map
 */
public record MapProgress(
        long id, String name, long done, Optional<Long> total, boolean hasEnded, Optional<ErrorTrace> failure) {}
