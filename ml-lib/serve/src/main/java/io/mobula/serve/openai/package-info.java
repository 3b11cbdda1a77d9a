/**
 * The formats of OpenAI's API, as far as listeners and replicas must read them (ADR 121). Internal: programs must not use it.
 *
 * <p>May depend on: {@code serve.core}, {@code serve.http}, {@code serve.replica}, {@code serve.infer}, Jackson. Concurrency: each class names its rule.
 */
@NullMarked
package io.mobula.serve.openai;

import org.jspecify.annotations.NullMarked;
