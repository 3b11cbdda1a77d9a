package io.mobula.entries;

import io.mobula.core.message.DurableValue;
import java.util.List;

/**
 * The entries of a store at one moment.
 *
 * @param files the older entries, the newest file first
 * @param recent the changes that are in no file
 */
public record Image(List<DurableValue> files, Changes recent) {
    public static Image empty() {
        return new Image(List.of(), new Changes());
    }
}
