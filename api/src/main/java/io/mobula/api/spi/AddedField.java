package io.mobula.api.spi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field or record component that one of Mobula's own classes has gained after a release has stored it.
 * The field is unset while it is null, 0, false or an empty {@code Optional}.
 *
 * <ul>
 *   <li>An object whose added fields are all unset is written without them, and keeps its digest.
 *   <li>Any other object is written with the names of its fields. A reader skips the fields that it does not know.
 *   <li>A reader refuses a value of a class that it lacks. So give a fact that must not be skipped a new class.
 * </ul>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface AddedField {}
