package io.mobula.api.spi;

import io.mobula.api.error.CaptureException;
import java.io.Serializable;
import java.lang.reflect.Proxy;

/**
 * Splits all bodies of one Java class into code and captured values. There is one implementation for lambdas, one for
 * records and enums, and one for proxies.
 */
sealed interface BodyClass permits LambdaClass, ValueClass, FunctionClass {
    /** The instance for each class of bodies. It is freed together with that class. */
    ClassValue<BodyClass> OF = new ClassValue<>() {
        @Override
        protected BodyClass computeValue(Class<?> type) {
            if (type.isRecord() || Enum.class.isAssignableFrom(type)) return ValueClass.of(type);
            if (type.isHidden()) return LambdaClass.of(type);
            if (Proxy.isProxyClass(type)) return new FunctionClass();
            if (KotlinLambdas.isClass(type)) return ValueClass.of(type);
            throw BodyErrors.notALambda(type);
        }
    };

    /** Splits one body. Throws {@link CaptureException} if the object is not a body, or if its package is closed. */
    Body take(Serializable body);

    /** The functional interface that the body implements. */
    Class<?> functionType(Serializable body);
}
