package io.mobula.core.host;

/** Whether a process owns its resources or shares them with other executors of its node. */
public enum CapacityMode {
    /** The capacity belongs to this process alone. */
    OWN,
    /** Several executor processes share the node's capacity. The node lends them everything but CPUs. */
    SHARED,
    /** A node with GPUs. It owns all else, but borrows these like its executors, so that no device is given out twice. */
    SHARED_GPUS
}
