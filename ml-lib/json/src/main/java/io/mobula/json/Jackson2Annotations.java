package io.mobula.json;

import io.mobula.api.spi.ThisProgram;
import java.lang.annotation.Annotation;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;

/** Warns of the annotations of Jackson 2 that Jackson 3 ignores, such as its {@code @JsonSerialize}. */
final class Jackson2Annotations extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** Jackson asks this of each annotation that it meets. */
    @Override
    public boolean isAnnotationBundle(Annotation annotation) {
        Class<?> type = annotation.annotationType();
        if (type.getPackageName().equals("com.fasterxml.jackson.databind.annotation") && WARNED.add(type.getName())) {
            ThisProgram.resetAtEnd(WARNED::clear);
            System.getLogger(JsonRules.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "@{0} has no effect, because Mobula uses Jackson 3. Use tools.jackson.databind.annotation.{1}",
                            type.getName(),
                            type.getSimpleName());
        }
        return false;
    }
}
