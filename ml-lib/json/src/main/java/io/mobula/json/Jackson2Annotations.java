package io.mobula.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.PropertyWriter;

/**
 * Refuses the annotations of Jackson 2 that Jackson 3 would ignore, such as a {@code @JsonSerialize} that masks a
 * card's number. One is allowed beside the annotation of Jackson 3 with the same name.
 */
public final class Jackson2Annotations {
    private static final String OLD = "com.fasterxml.jackson.databind.annotation.";
    private static final String NEW = "tools.jackson.databind.annotation.";
    private static final Set<String> ONLY_WRITING = Set.of("JsonSerialize", "JsonAppend");
    private static final Set<String> ONLY_READING =
            Set.of("JsonDeserialize", "JsonPOJOBuilder", "JsonValueInstantiator");

    /** Generic types can expand without end. */
    private static final int MAX_TYPES = 1_000;

    /** Collects the refusals during a check. Jackson passes on only their text, in an exception that has other causes too. */
    private static final ScopedValue<List<IllegalArgumentException>> REFUSALS = ScopedValue.newInstance();

    private Jackson2Annotations() {}

    /** Makes a mapper fail when it meets such an annotation. */
    public static JacksonModule refusal() {
        return new SimpleModule("jackson-2") {
            private static final long serialVersionUID = 1L;

            @Override
            public void setupModule(SetupContext context) {
                context.insertAnnotationIntrospector(new Introspector());
            }
        };
    }

    /** Throws {@code IllegalArgumentException} if reading this type, or a type of its fields, would meet such an annotation. */
    public static void checkInput(JsonRules rules, Type type) {
        JavaType root = rules.mapper().constructType(type);
        rethrowRefusal(() -> rules.mapper()._deserializationContext().findRootValueDeserializer(root));
    }

    /** The same for writing. It sees only the declared types, so a subclass fails when it is written. */
    public static void checkOutput(JsonRules rules, Type type) {
        visit(rules.mapper()._serializationContext(), rules.mapper().constructType(type), new HashSet<>());
    }

    private static void visit(SerializationContext context, @Nullable JavaType type, Set<JavaType> seen) {
        if (type == null || seen.size() >= MAX_TYPES || !seen.add(type)) return;
        visit(context, type.getContentType(), seen);
        var fields = new ArrayList<PropertyWriter>();
        rethrowRefusal(() -> context.findValueSerializer(type).properties().forEachRemaining(fields::add));
        for (PropertyWriter field : fields) visit(context, field.getType(), seen);
    }

    private static void rethrowRefusal(Runnable analysis) {
        var refusals = new ArrayList<IllegalArgumentException>();
        try {
            ScopedValue.where(REFUSALS, refusals).run(analysis);
        } catch (JacksonException | IllegalArgumentException unusable) {
            // Other problems of a type are reported when a value of it is read or written.
        }
        if (!refusals.isEmpty()) throw refusals.getFirst();
    }

    /** Jackson asks for the serializer of each class, and for the name of each field and method. */
    private static final class Introspector extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Object findSerializer(MapperConfig<?> config, Annotated part) {
            check(config, part);
            return null;
        }

        @Override
        public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated part) {
            check(config, part);
            return null;
        }

        @Override
        public @Nullable PropertyName findNameForSerialization(MapperConfig<?> config, Annotated part) {
            check(config, part);
            return null;
        }

        @Override
        public @Nullable PropertyName findNameForDeserialization(MapperConfig<?> config, Annotated part) {
            check(config, part);
            return null;
        }

        private static void check(MapperConfig<?> config, Annotated part) {
            Set<String> unused = config instanceof SerializationConfig ? ONLY_READING : ONLY_WRITING;
            List<String> names = part.annotations()
                    .map(Annotation::annotationType)
                    .map(Class::getName)
                    .toList();
            for (String name : names) {
                if (!name.startsWith(OLD)) continue;
                String simple = name.substring(OLD.length());
                if (unused.contains(simple) || names.contains(NEW + simple)) continue;
                String place = part instanceof AnnotatedMember member
                        ? member.getDeclaringClass().getName() + "." + member.getName()
                        : part.getName();
                var refusal = new IllegalArgumentException("The @" + simple + " of " + place
                        + " is that of Jackson 2, and would have no effect," + " because Mobula uses Jackson 3. Use "
                        + NEW + simple + " in its place, or beside it");
                if (REFUSALS.isBound()) REFUSALS.get().add(refusal);
                throw refusal;
            }
        }
    }
}
