package io.mobula.watch;

import io.mobula.report.ProfileFrame;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up sampled stacks to a tree of methods. Pure. */
final class FlameGraph {
    /** Protobuf reads no message that is nested more than 100 deep. */
    static final int MOST_DEPTH = 80;

    /** A method with less than one in this many samples is left out. It is too narrow to be drawn. */
    private static final int NARROWEST = 500;

    private final Map<String, FlameGraph> children = new TreeMap<>();
    private int samples;

    /** @param methods the outermost first */
    void add(List<String> methods) {
        FlameGraph frame = this;
        samples++;
        for (String method : methods.subList(0, Math.min(methods.size(), MOST_DEPTH))) {
            frame = frame.children.computeIfAbsent(method, _ -> new FlameGraph());
            frame.samples++;
        }
    }

    ProfileFrame root() {
        return frame("all", Math.ceilDiv(samples, NARROWEST));
    }

    private ProfileFrame frame(String name, int leastSamples) {
        return new ProfileFrame(
                name,
                samples,
                children.entrySet().stream()
                        .filter(child -> child.getValue().samples >= leastSamples)
                        .map(child -> child.getValue().frame(child.getKey(), leastSamples))
                        .sorted(Comparator.comparingInt(ProfileFrame::samples).reversed())
                        .toList());
    }
}
