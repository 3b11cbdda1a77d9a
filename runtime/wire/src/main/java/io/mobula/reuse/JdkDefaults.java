package io.mobula.reuse;

import java.io.ObjectInputFilter;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.ResponseCache;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The global settings of the JDK that are cheap to read, by their names. {@link LastingCalls} covers the others. */
record JdkDefaults(Map<String, @Nullable Object> values) {
    static JdkDefaults now() {
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put("the default time zone", TimeZone.getDefault()); // first, because it sets user.timezone
        values.put("the default locale", Locale.getDefault());
        values.put("the default locale for formats", Locale.getDefault(Locale.Category.FORMAT));
        values.put("the default locale for display", Locale.getDefault(Locale.Category.DISPLAY));
        values.put("System.in", System.in);
        values.put("System.out", System.out);
        values.put("System.err", System.err);
        values.put("the handler of uncaught exceptions", Thread.getDefaultUncaughtExceptionHandler());
        values.put("the default Authenticator", Authenticator.getDefault());
        values.put("the default CookieHandler", CookieHandler.getDefault());
        values.put("the default ProxySelector", ProxySelector.getDefault());
        values.put("the default ResponseCache", ResponseCache.getDefault());
        values.put("the serialization filter", ObjectInputFilter.Config.getSerialFilter());
        values.put(
                "the parallelism of the common pool", ForkJoinPool.commonPool().getParallelism());
        System.getProperties().forEach((name, value) -> values.put("the system property " + name, value));
        return new JdkDefaults(values);
    }

    /** Leaves out the values, which may be secret. */
    Optional<String> changeSince(JdkDefaults before) {
        return Stream.concat(before.values.keySet().stream(), values.keySet().stream())
                .filter(name -> !Objects.equals(before.values.get(name), values.get(name)))
                .findFirst()
                .map(name -> name + " has changed");
    }
}
