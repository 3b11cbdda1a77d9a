package io.mobula.data.plan;

import java.util.List;

/** A sink whose result stands for files in the {@link WorkFolder}, so a later attempt of a step can use it. */
public interface ResumableSink<R> extends Sink<R> {
    /** @param bytes the size, if the sink needs it */
    record File(String name, long rows, long bytes) {}

    /** The settings that affect the content of the files, such as their format. */
    Object settings();

    List<File> files(Output<R> output);

    /** The reverse of {@link #files}. */
    R result(List<File> files);
}
