package io.mobula.run.record;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a record or a sealed interface that is stored by itself, and not only as a field of another. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StoredRecord {
    /** The number of this kind of record among all kinds. The stored bytes begin with it. */
    int value();
}
