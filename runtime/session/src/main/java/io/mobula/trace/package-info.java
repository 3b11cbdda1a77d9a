/**
 * Sends spans to an OpenTelemetry collector, and connects them with those of a program that uses the OpenTelemetry API.
 * Uses no library of OpenTelemetry, so a program can bring any version of them.
 */
@NullMarked
package io.mobula.trace;

import org.jspecify.annotations.NullMarked;
