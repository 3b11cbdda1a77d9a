package com.acme;

/** A class that bodies reach only by its name, or as a service. */
public final class Twice implements Changes.Plugin {
    static int factor = 1;

    @Override
    public int getAsInt() {
        return 2 * factor;
    }
}
