package io.mobula.serve;

/** Lets a deployed class report that its object no longer works. Mobula replaces a replica whose check fails three times in a row. */
@FunctionalInterface
public interface HealthCheck {
    /** Throws an exception if the object does not work. Called about once a second. In a replica that runs one request at a time, it runs between the requests. */
    void check() throws Exception;
}
