package io.mobula.core.keys;

/** The orders of {@link ShardTurns} to its shell. None may call back before it returns. */
public interface ShardEffects<T, O> {
    /** Run the user's code, and report {@link ShardTurns#ran}. */
    void start(T turn);

    void interrupt(T turn, Turn.Stop why);

    /** The code has ignored its interrupt. Go on without it, as after {@link Turn.Next#FAIL}. */
    void abandon(T turn);

    /** Answer that the call was cancelled before its start. */
    void answerCancelled(T turn);

    /** Answer that the caller must repeat the call in the next life. */
    void giveBack(T turn);

    /** Close the object, and report {@link ShardTurns#closed}. */
    void close(String key, O object);

    /** Tell the host that the life ends, and report {@link ShardTurns#left}. */
    void leave();

    /** Calls have kept the shard from leaving for too long. Tell the host, and {@link ShardTurns#end} the life. */
    void leaveByForce();
}
