package io.mobula.python.values;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A dict from Mobula's own Python code, which has checked its values. */
public record Fields(Map<?, ?> map) {

    public Fields(Received dict) {
        this(dict.as(Map.class));
    }

    public <T> Optional<T> find(String name, Class<T> type) {
        return Optional.ofNullable(map.get(name)).map(type::cast);
    }

    public Optional<String> findText(String name) {
        return find(name, String.class);
    }

    public String text(String name) {
        return findText(name).orElseThrow();
    }

    /** 0 if it is absent. */
    public long number(String name) {
        return find(name, Long.class).orElse(0L);
    }

    public boolean flag(String name) {
        return find(name, Boolean.class).orElse(false);
    }

    /** An inner list, which is empty if it is absent. */
    public List<String> texts(String name) {
        return map.get(name) instanceof List<?> given
                ? given.stream().map(String.class::cast).toList()
                : List.of();
    }

    /** An inner dict, which is empty if it is absent. */
    public <T> Map<String, T> mapOf(String name, Class<T> type) {
        var inner = new LinkedHashMap<String, T>();
        if (map.get(name) instanceof Map<?, ?> given)
            given.forEach((key, value) -> inner.put((String) key, type.cast(value)));
        return inner;
    }
}
