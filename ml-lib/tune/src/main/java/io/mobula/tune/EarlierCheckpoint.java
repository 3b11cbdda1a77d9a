package io.mobula.tune;

/**
 * The latest checkpoint of a trial that has made further reports without one. The trial's value does not describe this
 * model, so {@link Result#checkpoint} gives it only to a caller that asks for this type.
 *
 * @param report the number of the report that had the checkpoint, from 1
 */
public record EarlierCheckpoint(int report, Object value) {}
