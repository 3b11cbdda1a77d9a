package io.mobula.python.values;

import io.mobula.api.CanIgnoreReturnValue;

/** A part of data that stays in this JVM. Python gets a number for it. */
public record Held(Object object) {

    /** An object that Python has named. Throws the failure of the order that should have made it. */
    @CanIgnoreReturnValue
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the message decides the type
    public static <T> T usable(Object object) {
        if (object instanceof RuntimeException failure) throw failure;
        return (T) object;
    }
}
