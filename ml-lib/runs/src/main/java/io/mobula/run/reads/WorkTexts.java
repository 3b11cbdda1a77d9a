package io.mobula.run.reads;

import java.util.List;

/**
 * Tells the {@link WorkWatch} of each task of a sweep or a training run where to watch.
 *
 * @param captured the paths that the program counts as a whole, and that may only get results
 */
public record WorkTexts(JavaTexts ofJava, List<String> captured) {}
