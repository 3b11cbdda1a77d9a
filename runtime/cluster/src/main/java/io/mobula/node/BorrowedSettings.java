package io.mobula.node;

import io.mobula.api.spi.JavaSettings;
import io.mobula.folders.FileClient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;

/** Gives this executor the {@link JavaSettings} of its program until {@link #close}. One thread at a time may use it. */
final class BorrowedSettings implements AutoCloseable {
    private final Deque<Runnable> undo = new ArrayDeque<>();

    void take(FileClient program) throws IOException {
        Map<String, String> own = JavaSettings.defaults();
        if (!program.settings().entrySet().containsAll(own.entrySet())) setDefaults(program.settings());
        program.settings().forEach((name, value) -> {
            if (!own.containsKey(name)) put(System.getProperties(), name, value);
        });
        List<String> withheld = program.withheldVariables();
        if (withheld.isEmpty()
                && System.getenv().entrySet().containsAll(program.variables().entrySet())) return;
        Map<String, String> variables = changeableVariables();
        program.variables().forEach((name, value) -> put(variables, name, value));
        if (withheld.isEmpty()) return;
        replaceVariables(new GuardedVariables(variables, withheld, program.remedyForWithheldVariables()));
        undo.push(() -> replaceVariables(variables));
    }

    private void setDefaults(Map<String, String> settings) {
        TimeZone zone = TimeZone.getDefault();
        Locale locale = Locale.getDefault();
        Locale format = Locale.getDefault(Locale.Category.FORMAT);
        undo.push(() -> setDefaults(zone, locale, format));
        setDefaults(
                TimeZone.getTimeZone(settings.getOrDefault(JavaSettings.TIME_ZONE, zone.getID())),
                Locale.forLanguageTag(settings.getOrDefault(JavaSettings.LOCALE, locale.toLanguageTag())),
                Locale.forLanguageTag(settings.getOrDefault(JavaSettings.FORMAT_LOCALE, format.toLanguageTag())));
    }

    private static void setDefaults(TimeZone zone, Locale locale, Locale format) {
        TimeZone.setDefault(zone);
        Locale.setDefault(locale);
        Locale.setDefault(Locale.Category.FORMAT, format);
    }

    private <T> void put(Map<T, T> map, T name, T value) {
        T before = map.put(name, value);
        undo.push(before == null ? () -> map.remove(name) : () -> map.put(name, before));
    }

    /** The map behind {@code System.getenv()}. */
    @SuppressWarnings("unchecked")
    private static Map<String, String> changeableVariables() throws IOException {
        try {
            return (Map<String, String>) new JdkFields().get(System.getenv(), variablesField());
        } catch (ReflectiveOperationException otherJdk) {
            throw new IOException("the node's JVM cannot change its variables: " + otherJdk, otherJdk);
        }
    }

    private static void replaceVariables(Map<String, String> variables) {
        try {
            new JdkFields().set(System.getenv(), variablesField(), variables);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("This field was read before", impossible);
        }
    }

    private static Field variablesField() throws NoSuchFieldException {
        return System.getenv().getClass().getDeclaredField("m");
    }

    @Override
    public void close() {
        while (!undo.isEmpty()) undo.pop().run();
    }
}
