package io.mobula.workflow.file.body;

import io.mobula.api.Action;
import io.mobula.api.Task;
import io.mobula.run.exec.Debugger;
import io.mobula.run.exec.JsonInput;
import io.mobula.workflow.Content;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes a user's record that is a {@link Task} or an {@link Action}.
 *
 * @param codeHash the hash of the record's code. The engine sees only this class, so the hash brings a change of the
 *     code into cache keys
 * @param expressions one for each component of the record
 */
public record RecordRecipe(Class<?> type, long codeHash, List<Expression> expressions) implements Recipe {
    @Override
    public Task<?> body(Sources sources) {
        Object made = create(sources);
        if (made instanceof Task<?> task) return task;
        return () -> {
            ((Action) made).run();
            return null;
        };
    }

    /** The record itself. */
    public Object create(Sources sources) {
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        Arrays.setAll(values, i -> convert(expressions.get(i).evaluate(sources), components[i]));
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException refused) {
            throw new IllegalArgumentException(
                    "the constructor of " + type.getName() + " has thrown " + refused.getCause(), refused.getCause());
        } catch (ReflectiveOperationException closed) {
            throw new IllegalArgumentException(type.getName() + " cannot be created: " + closed, closed);
        }
    }

    /** A value of the component's class is passed as it is, and so are bytes. Any other is converted through JSON. */
    public static @Nullable Object convert(@Nullable Object value, RecordComponent component) {
        if (component.getGenericType() instanceof Class<?> simple && simple.isInstance(value)) return value;
        if (component.getType() == Content.class || component.getType() == byte[].class) {
            Optional<Content> content = Data.content(value);
            if (content.isPresent())
                return component.getType() == Content.class
                        ? content.get()
                        : content.get().bytes();
        }
        if (value instanceof ZonedDateTime time && component.getType() == OffsetDateTime.class)
            return time.toOffsetDateTime();
        return JsonInput.of(component.getGenericType())
                .convertField(Data.json(value), "\"" + component.getName() + "\"");
    }

    @Override
    public Debugger debugger() {
        return Debugger.JAVA;
    }
}
