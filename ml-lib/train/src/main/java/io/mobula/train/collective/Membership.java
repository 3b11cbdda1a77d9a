package io.mobula.train.collective;

/**
 * The connection of one rank to its group, after all ranks have connected.
 *
 * <p>Thread safety: any thread may call {@link #abort} and {@link #position}. Only the thread that makes the collective
 * calls may call {@link #end} and {@link #leave}, after its last call.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class Membership {
    private final Mesh mesh;
    private final MeshCollective collective;

    Membership(Mesh mesh) {
        this.mesh = mesh;
        this.collective = new MeshCollective(mesh);
    }

    public Collective collective() {
        return collective;
    }

    public Position position() {
        return collective.position();
    }

    /** The time that this rank has spent in the collective calls that have succeeded. */
    public long spentNanos() {
        return collective.spentNanos();
    }

    /**
     * Ends the group for this rank: the running call and all later ones throw this exception. If the rank has already
     * failed, its first failure stays.
     */
    public void abort(CollectiveException cause) {
        mesh.abort(cause);
    }

    /**
     * Closes the connections after the last call of this rank. If another rank makes a further call, that call fails
     * with {@link CollectiveException.Reason#MISMATCH}, because the ranks made different numbers of calls.
     */
    public void end() {
        mesh.end(collective.position().sequence());
    }

    /**
     * Closes the connections after a failure of this rank. Ranks that still wait for this one fail with its message:
     * {@code rank 1 (node-2) <why>}.
     */
    public void leave(String why) {
        mesh.leave(why);
    }
}
