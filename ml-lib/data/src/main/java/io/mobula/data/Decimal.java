package io.mobula.data;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The digits of the column that a record's {@code BigDecimal} becomes. Default: {@code DECIMAL(38,9)}. A value with
 * more digits is an error; it is not rounded.
 *
 * {@snippet :
 * record Invoice(long id, @Decimal(precision = 12, scale = 2) BigDecimal total) {}
 * }
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Decimal {
    /** All digits, from 1 to 38. */
    int precision();

    /** The digits after the point. */
    int scale();
}
