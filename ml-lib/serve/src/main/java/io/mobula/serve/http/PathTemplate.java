package io.mobula.serve.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path of a route, such as {@code /chat/{id}} or {@code /app/{rest...}}.
 *
 * <p>Templates are ordered so that each comes before those that {@linkplain #covers cover} it.
 *
 * <p>Source: the patterns of Go's {@code ServeMux}.
 */
public record PathTemplate(List<Segment> segments) implements Comparable<PathTemplate> {
    private static final Pattern PARAMETER = Pattern.compile("\\{([A-Za-z_]\\w*)(\\.\\.\\.)?}");

    /** From the narrowest to the widest. */
    public enum Kind {
        LITERAL,
        /** One segment that is not empty. */
        ONE,
        /** All further segments, or none. */
        REST
    }

    /** @param text the decoded text of a literal, or the name of a parameter */
    public record Segment(Kind kind, String text) {}

    /** A path in which braces have no meaning. */
    public static PathTemplate literal(String path) {
        return new PathTemplate(split(path).stream().map(PathTemplate::fixed).toList());
    }

    /** Failure: {@code IllegalArgumentException} if a parameter is malformed. */
    public static PathTemplate parse(String path) {
        var segments = new ArrayList<Segment>();
        var names = new HashSet<String>();
        for (String part : split(path)) {
            if (!segments.isEmpty() && segments.getLast().kind == Kind.REST)
                throw malformed(path, "{" + segments.getLast().text + "...} must be its end");
            Matcher parameter = PARAMETER.matcher(part);
            if (parameter.matches()) {
                if (!names.add(parameter.group(1))) throw malformed(path, "it has " + part + " twice");
                segments.add(new Segment(parameter.group(2) == null ? Kind.ONE : Kind.REST, parameter.group(1)));
            } else if (part.contains("{") || part.contains("}")) {
                throw malformed(path, "a parameter fills a whole segment, as in /chat/{id} or /app/{rest...}");
            } else if (part.contains("?") || part.contains("#")) {
                throw malformed(path, "a path has no query and no fragment");
            } else {
                segments.add(fixed(part));
            }
        }
        return new PathTemplate(List.copyOf(segments));
    }

    private static IllegalArgumentException malformed(String path, String why) {
        return new IllegalArgumentException("The path " + path + " is malformed: " + why);
    }

    private static Segment fixed(String part) {
        return new Segment(Kind.LITERAL, RequestTarget.decodedSegment(part));
    }

    private static List<String> split(String path) {
        return List.of(path.substring(1).split("/", -1));
    }

    /** The decoded segments of a request's path. An encoded slash is a character of its segment. */
    public static List<String> segmentsOf(Request request) {
        if (!request.rawPath().startsWith("/")) return List.of();
        return split(request.rawPath()).stream()
                .map(RequestTarget::decodedSegment)
                .toList();
    }

    /** The names of the parameters, from left to right. */
    public List<String> names() {
        return segments.stream()
                .filter(segment -> segment.kind != Kind.LITERAL)
                .map(Segment::text)
                .toList();
    }

    /** Returns the values of the parameters, or empty if the path does not fit. */
    public Optional<Map<String, String>> match(List<String> path) {
        if (path.isEmpty() || path.size() < fixedLength() || (!hasRest() && path.size() > fixedLength()))
            return Optional.empty();
        for (int i = 0; i < fixedLength(); i++) if (!takes(segments.get(i), path.get(i))) return Optional.empty();
        var values = new LinkedHashMap<String, String>();
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            if (segment.kind == Kind.ONE) values.put(segment.text, path.get(i));
            if (segment.kind == Kind.REST) values.put(segment.text, String.join("/", path.subList(i, path.size())));
        }
        return Optional.of(values);
    }

    private static boolean takes(Segment segment, String text) {
        return segment.kind == Kind.LITERAL ? segment.text.equals(text) : !text.isEmpty();
    }

    private boolean hasRest() {
        return segments.getLast().kind == Kind.REST;
    }

    private int fixedLength() {
        return segments.size() - (hasRest() ? 1 : 0);
    }

    /** Whether this template matches every path that the other one matches. */
    public boolean covers(PathTemplate other) {
        if (hasRest() ? other.fixedLength() < fixedLength() : other.hasRest() || other.fixedLength() != fixedLength())
            return false;
        for (int i = 0; i < fixedLength(); i++) {
            Segment theirs = other.segments.get(i);
            if (theirs.kind == Kind.LITERAL ? !takes(segments.get(i), theirs.text) : segments.get(i).kind != Kind.ONE)
                return false;
        }
        return true;
    }

    /** Whether both match exactly the same paths. */
    public boolean isSameAs(PathTemplate other) {
        return covers(other) && other.covers(this);
    }

    /** Whether some path matches both, and neither template is narrower than the other. */
    public boolean collidesWith(PathTemplate other) {
        return covers(other) == other.covers(this) && overlaps(other);
    }

    private boolean overlaps(PathTemplate other) {
        if ((!hasRest() && fixedLength() < other.fixedLength())
                || (!other.hasRest() && other.fixedLength() < fixedLength())) return false;
        for (int i = 0; i < Math.min(fixedLength(), other.fixedLength()); i++) {
            Segment mine = segments.get(i);
            Segment theirs = other.segments.get(i);
            if (mine.kind == Kind.LITERAL && !takes(theirs, mine.text)) return false;
            if (theirs.kind == Kind.LITERAL && !takes(mine, theirs.text)) return false;
        }
        return true;
    }

    @Override
    public int compareTo(PathTemplate other) {
        for (int i = 0; i < Math.min(segments.size(), other.segments.size()); i++) {
            int order = segments.get(i).kind.compareTo(other.segments.get(i).kind);
            if (order != 0) return order;
        }
        return Integer.compare(segments.size(), other.segments.size());
    }
}
