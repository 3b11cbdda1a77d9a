package io.mobula.json;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.exc.StreamWriteException;
import tools.jackson.core.util.JsonGeneratorDelegate;

/** A generator that refuses a map in which two keys have the same text. A reader would keep only one of their values. */
final class DistinctKeys extends JsonGeneratorDelegate {
    private final Map<Integer, Set<String>> keysByDepth = new HashMap<>();

    DistinctKeys(JsonGenerator json) {
        super(json, false);
    }

    @Override
    public JsonGenerator writeName(String name) throws JacksonException {
        check(name);
        return super.writeName(name);
    }

    @Override
    public JsonGenerator writeName(SerializableString name) throws JacksonException {
        check(name.getValue());
        return super.writeName(name);
    }

    @Override
    public JsonGenerator writePropertyId(long id) throws JacksonException {
        return writeName(Long.toString(id));
    }

    private void check(String name) {
        TokenStreamContext object = streamWriteContext();
        if (!(object.currentValue() instanceof Map)) return;
        if (object.getEntryCount() == 0) keysByDepth.remove(object.getNestingDepth());
        if (!keysByDepth
                .computeIfAbsent(object.getNestingDepth(), _ -> new HashSet<>())
                .add(name)) throw new StreamWriteException(this, "two keys of its map have the text \"" + name + "\"");
    }
}
