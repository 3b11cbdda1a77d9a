package io.mobula.python.worker;

import java.util.Map;

/** As the last argument of a call, the arguments that are passed by name. */
public record Keywords(Map<String, ?> values) {}
