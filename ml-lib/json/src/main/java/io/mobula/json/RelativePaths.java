package io.mobula.json;

import java.io.File;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamWriteException;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

/** Writes a relative {@link Path} or {@link File} as it is. Jackson would resolve it against the working directory. */
final class RelativePaths extends StdSerializer<Object> {
    private RelativePaths(Class<?> type) {
        super(type);
    }

    static JacksonModule module() {
        return new SimpleModule("paths")
                .addSerializer(Path.class, new RelativePaths(Path.class))
                .addSerializer(File.class, new RelativePaths(File.class));
    }

    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext context) {
        if (value instanceof Path path
                && (path.isAbsolute() || !path.getFileSystem().equals(FileSystems.getDefault()))) {
            json.writeString(path.toUri().toString());
            return;
        }
        String text = value.toString();
        // Jackson trims the text of a path, and takes a colon for the sign of a URI.
        if (text.isEmpty() || !text.equals(text.trim()) || (value instanceof Path && text.contains(":")))
            throw new StreamWriteException(
                    json, "the path \"" + text + "\" would be read back as another one. Use a String for it");
        json.writeString(text);
    }

    /** Names the declared type, because the class of a path differs between operating systems. */
    @Override
    public void serializeWithType(
            Object value, JsonGenerator json, SerializationContext context, TypeSerializer types) {
        var id = types.writeTypePrefix(json, context, types.typeId(value, handledType(), JsonToken.VALUE_STRING));
        serialize(value, json, context);
        types.writeTypeSuffix(json, context, id);
    }
}
