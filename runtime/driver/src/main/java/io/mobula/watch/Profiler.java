package io.mobula.watch;

import io.mobula.report.ProfileFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordingFile;

/** Samples the running threads of this process with the JDK's flight recorder. */
final class Profiler {
    private static final String SAMPLE = "jdk.ExecutionSample";
    private static final Duration PERIOD = Duration.ofMillis(10);
    private static final Duration LONGEST = Duration.ofMinutes(1);
    private static final AtomicBoolean RECORDING = new AtomicBoolean();

    private Profiler() {}

    /** Blocks for the given time. Returns the flame graph, or nothing if another recording runs. */
    static Optional<ProfileFrame> record(Duration time) {
        if (!RECORDING.compareAndSet(false, true)) return Optional.empty();
        try (var file = ScratchFile.named("profile.jfr");
                var recording = new Recording()) {
            recording.enable(SAMPLE).withPeriod(PERIOD);
            recording.start();
            Thread.sleep(time.compareTo(LONGEST) < 0 ? time : LONGEST);
            recording.stop();
            recording.dump(file.path());
            return Optional.of(read(file.path()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the recording was interrupted", e);
        } finally {
            RECORDING.set(false);
        }
    }

    private static ProfileFrame read(Path file) throws IOException {
        var graph = new FlameGraph();
        try (var events = new RecordingFile(file)) {
            while (events.hasMoreEvents()) {
                RecordedEvent event = events.readEvent();
                // The file also has the events of recordings that an operator has started.
                if (event.getEventType().getName().equals(SAMPLE) && event.getStackTrace() != null)
                    graph.add(methods(event.getStackTrace()));
            }
        }
        return graph.root();
    }

    private static List<String> methods(RecordedStackTrace stack) {
        var methods = new ArrayList<String>();
        if (stack.isTruncated()) methods.add("(deep stack)");
        for (RecordedFrame frame : stack.getFrames().reversed())
            if (!frame.getMethod().isHidden())
                methods.add(frame.getMethod().getType().getName() + "."
                        + frame.getMethod().getName());
        return methods;
    }
}
