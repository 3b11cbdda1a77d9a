package io.mobula.python.values;

import java.util.Map;

/** A value that JSON lacks travels as an object with one key, {@link #KEY}, and a list that begins with its kind. */
final class Tags {
    static final String KEY = "\0";

    private Tags() {}

    static boolean hasTextKeys(Map<?, ?> map) {
        for (Object key : map.keySet()) if (!(key instanceof String) || key.equals(KEY)) return false;
        return true;
    }
}
