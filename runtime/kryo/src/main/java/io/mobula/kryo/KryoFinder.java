package io.mobula.kryo;

import com.esotericsoftware.kryo.Serializer;
import io.mobula.api.spi.ObjectSerializer;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Kryo serializers that a program names.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class KryoFinder implements ObjectSerializer.Finder {
    @Override
    @SuppressWarnings("rawtypes") // ServiceLoader returns the raw type
    public List<ObjectSerializer> find(@Nullable ClassLoader program) {
        return ServiceLoader.load(Serializer.class, program).stream()
                .<ObjectSerializer>map(KryoSerializer::new)
                .toList();
    }
}
