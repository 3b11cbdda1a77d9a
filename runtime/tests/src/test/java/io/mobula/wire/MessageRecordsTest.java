package io.mobula.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Token;
import io.mobula.control.codec.ControlFormat;
import io.mobula.core.control.EntryAnswer;
import io.mobula.watch.WatchAsk;
import io.mobula.wire.message.Conversion;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The format finds the form of a type only when a message has it. This test finds each type without a form. */
class MessageRecordsTest {
    private static final Set<Type> PLAIN = Set.of(
            boolean.class,
            Boolean.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            double.class,
            Double.class,
            OptionalLong.class,
            String.class,
            ByteString.class,
            byte[].class,
            Duration.class,
            Instant.class,
            UUID.class);
    private static final Set<Type> CONTAINERS = Set.of(Optional.class, List.class, Set.class, Map.class);
    private static final Set<Type> CONVERTED_FOR_ATTACH = Set.of(Token.class, WatchAsk.Filter.class);

    private final Set<Type> seen = new HashSet<>();
    private final Set<Type> withoutForm = new HashSet<>();

    @Test
    void everyPartOfEveryMessageHasAForm() throws ClassNotFoundException {
        visit(ToNode.class);
        visit(ToDriver.class);
        visit(EntryAnswer.class);
        for (String hidden : List.of("control.ToLeader", "control.ToAgent", "store.BulkFrame"))
            visit(Class.forName("io.mobula." + hidden));
        assertTrue(seen.size() > 200, "Only " + seen.size() + " types were found");
        assertEquals(Set.of(), withoutForm, "Use the types that RecordFormat knows, or give it a conversion");
    }

    private void visit(Type type) {
        if (!seen.add(type) || PLAIN.contains(type) || CONVERTED_FOR_ATTACH.contains(type)) return;
        if (type instanceof ParameterizedType generic && CONTAINERS.contains(generic.getRawType()))
            List.of(generic.getActualTypeArguments()).forEach(this::visit);
        else if (type instanceof Class<?> plain) visitClass(plain);
        else withoutForm.add(type);
    }

    private void visitClass(Class<?> type) {
        Optional<Conversion<?, ?>> conversion = ControlFormat.conversionOf(type);
        if (conversion.isPresent()) visit(conversion.get().sent());
        else if (type.isRecord()) for (RecordComponent part : type.getRecordComponents()) visit(part.getGenericType());
        else if (type.isSealed() && type.isInterface())
            List.of(type.getPermittedSubclasses()).forEach(this::visit);
        else if (!type.isEnum()) withoutForm.add(type);
    }
}
