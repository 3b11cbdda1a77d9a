package io.mobula.serve.replica;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the annotations with which other web frameworks check a request or fill a parameter, such as {@code @Size},
 * {@code @RolesAllowed} and {@code @RequestHeader}. A route would ignore them, and so let in what they keep out.
 */
public final class ForeignAnnotations {
    /** An annotation that has one of these counts too, as {@code @Size} has {@code @Constraint}. */
    private static final Set<String> NAMES = Set.of(
            "jakarta.validation.Constraint",
            "javax.validation.Constraint",
            "jakarta.annotation.security.RolesAllowed",
            "jakarta.annotation.security.DenyAll",
            "jakarta.ws.rs.HeaderParam",
            "jakarta.ws.rs.CookieParam",
            "org.springframework.security.access.annotation.Secured",
            "org.springframework.security.access.prepost.PreAuthorize",
            "org.springframework.security.access.prepost.PostAuthorize",
            "org.springframework.security.core.annotation.AuthenticationPrincipal",
            "org.springframework.web.bind.annotation.RequestHeader",
            "org.springframework.web.bind.annotation.CookieValue");

    private final String route;
    private final Set<Class<?>> seen = new HashSet<>();

    private ForeignAnnotations(String route) {
        this.route = route;
    }

    public static boolean areKnownTo(ClassLoader loader) {
        return NAMES.stream().anyMatch(name -> loader.getResource(name.replace('.', '/') + ".class") != null);
    }

    /** Throws {@code IllegalArgumentException} if the input, a type of its fields, or the route's method has one. */
    public static void check(String route, Class<?> input, Optional<Method> method) {
        var check = new ForeignAnnotations(route);
        check.input(input);
        method.ifPresent(check::method);
    }

    private void method(Method method) {
        String place = method.getDeclaringClass().getName() + "." + method.getName();
        if (!method.isSynthetic())
            refuse(method.getDeclaringClass(), method.getDeclaringClass().getName());
        refuse(method, place);
        for (Parameter parameter : method.getParameters()) refuse(parameter, "a parameter of " + place);
    }

    private void input(@Nullable Class<?> type) {
        if (type == null || type.isPrimitive() || type.getName().startsWith("java.") || !seen.add(type)) return;
        refuse(type, type.getName());
        for (Field field : type.getDeclaredFields()) {
            if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0) continue;
            String place = type.getName() + "." + field.getName();
            refuse(field, place);
            use(field.getAnnotatedType(), place);
        }
        for (Method getter : type.getDeclaredMethods())
            if (getter.getParameterCount() == 0) refuse(getter, type.getName() + "." + getter.getName());
        input(type.getSuperclass());
        for (Class<?> other : type.getInterfaces()) input(other);
        if (type.isSealed()) for (Class<?> other : type.getPermittedSubclasses()) input(other);
    }

    /** Checks a field's type with its arguments, as in {@code List<@Email String>}. */
    private void use(AnnotatedType type, String place) {
        refuse(type, place);
        switch (type) {
            case AnnotatedArrayType array -> use(array.getAnnotatedGenericComponentType(), place);
            case AnnotatedWildcardType wildcard -> use(wildcard.getAnnotatedUpperBounds()[0], place);
            case AnnotatedParameterizedType generic -> {
                input((Class<?>) ((ParameterizedType) generic.getType()).getRawType());
                for (AnnotatedType argument : generic.getAnnotatedActualTypeArguments()) use(argument, place);
            }
            default -> input(type.getType() instanceof Class<?> plain ? plain : null);
        }
    }

    private void refuse(AnnotatedElement element, String place) {
        for (Annotation annotation : element.getAnnotations()) {
            Class<? extends Annotation> type = annotation.annotationType();
            // Repeated annotations stand in a container, such as Pattern.List.
            boolean isForeign = isForeign(type) || (type.isMemberClass() && isForeign(type.getDeclaringClass()));
            if (isForeign)
                throw new IllegalArgumentException("The route " + route + " would ignore the @" + type.getSimpleName()
                        + " of " + place + ". Give the route a type and a method without it, and check the request"
                        + " in that method. Or deploy the web application as a server");
        }
    }

    private static boolean isForeign(Class<?> type) {
        if (!type.isAnnotation()) return false;
        return NAMES.contains(type.getName())
                || Stream.of(type.getAnnotations())
                        .anyMatch(meta -> NAMES.contains(meta.annotationType().getName()));
    }
}
