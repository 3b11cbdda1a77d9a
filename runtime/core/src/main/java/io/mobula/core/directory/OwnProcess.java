package io.mobula.core.directory;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings for the separate processes of a group, one for each bundle.
 *
 * @param heapBytes maximum heap size; 0 for the node's default
 * @param folder working folder; empty for a new one
 * @param detached whether the group is for one detached actor, and outlives its owner once that actor exists
 */
public record OwnProcess(long heapBytes, SortedMap<String, String> environment, String folder, boolean detached) {

    public OwnProcess {
        environment = new TreeMap<>(environment);
    }
}
