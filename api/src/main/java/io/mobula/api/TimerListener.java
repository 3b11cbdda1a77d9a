package io.mobula.api;

/** An {@linkplain ActorsByKey actor by key} that {@linkplain ActorContext#setTimer sets timers}. */
public interface TimerListener {
    /**
     * Called when a timer is due. It runs like a call of the key, and wakes the key if it sleeps. If it throws, the failure
     * is logged and its changes are undone. The timer then fires again, after pauses that grow to 10 minutes.
     */
    void onTimer(String name) throws Exception;
}
