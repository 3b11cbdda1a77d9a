package io.mobula.workflow.spi;

/** An object of another language. Steps in that language can pass it on, but expressions cannot read it. */
public interface ForeignValue {
    /** The name of its class in that language. */
    String type();
}
