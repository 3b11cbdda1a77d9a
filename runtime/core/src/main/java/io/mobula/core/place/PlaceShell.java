package io.mobula.core.place;

/** Orders from {@link Placer} that go straight out of the core: to the clock and the timers. */
public interface PlaceShell {
    /** The current time. Not passed with every event, because most events do not need it. */
    long nowNanos();

    /** Reports {@link PlaceEvent.GraceChecked} at this time. */
    void checkGraceAt(long nanos);
}
