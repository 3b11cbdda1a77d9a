package com.fasterxml.jackson.databind.annotation;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands for the annotation of Jackson 2, which the tests do not have. */
@Retention(RetentionPolicy.RUNTIME)
public @interface JsonSerialize {}
