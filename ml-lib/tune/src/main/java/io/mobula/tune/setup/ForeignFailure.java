package io.mobula.tune.setup;

/** An exception that stands for one of another language. Its own class and stack trace say nothing about the cause. */
public interface ForeignFailure {
    /** The class, the text and the place of the original. Equal in all processes for equal failures. */
    String signature();

    /** Whether only a mistake in the code raises the original, so that no program uses it to refuse a configuration. */
    boolean isMistakeInCode();
}
