package io.mobula.tune.export;

import io.mobula.run.log.ShortText;
import java.util.List;
import java.util.Locale;

/** Draws one chart of the HTML report as SVG. Later marks lie on top of earlier ones. */
final class Chart {
    private static final int WIDTH = 420;
    private static final int HEIGHT = 250;
    private static final int LEFT = 62;
    private static final int RIGHT = 16;
    private static final int TOP = 8;
    private static final int BOTTOM = 28;
    private static final int MOST_LABEL_CHARS = 12;

    record Point(Object x, Object y) {}

    private final Axis horizontal;
    private final Axis vertical;
    private final StringBuilder marks = new StringBuilder();

    Chart(Axis horizontal, Axis vertical) {
        this.horizontal = horizontal;
        this.vertical = vertical;
        for (Object tick : vertical.ticks()) {
            marks.append("<path class=\"grid\" d=\"M%s %sH%s\"/>".formatted(LEFT, y(tick), WIDTH - RIGHT));
            marks.append("<text class=\"left\" x=\"%s\" y=\"%s\">%s</text>".formatted(LEFT - 8, y(tick), label(tick)));
        }
        for (Object tick : horizontal.ticks())
            marks.append("<text x=\"%s\" y=\"%s\">%s</text>".formatted(x(tick), HEIGHT - 8, label(tick)));
    }

    /** @param style the class of the mark in the style sheet */
    void dot(Point point, String style, String hint) {
        marks.append("<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"3\"><title>%s</title></circle>"
                .formatted(style, x(point.x()), y(point.y()), Html.text(hint)));
    }

    /** A line of a single point is a dot. */
    void line(List<Point> points, String style, String hint) {
        if (points.size() == 1) dot(points.getFirst(), style, hint);
        if (points.size() <= 1) return;
        marks.append("<polyline class=\"").append(style).append("\" points=\"");
        for (Point point : points)
            marks.append(x(point.x())).append(',').append(y(point.y())).append(' ');
        marks.append("\"><title>").append(Html.text(hint)).append("</title></polyline>");
    }

    String html(String title) {
        return "<figure><figcaption>%s</figcaption><svg role=\"img\" aria-label=\"%1$s\" viewBox=\"0 0 %s %s\">%s</svg></figure>\n"
                .formatted(Html.text(title), WIDTH, HEIGHT, marks);
    }

    private String x(Object value) {
        return pixels(LEFT + horizontal.position().applyAsDouble(value) * (WIDTH - LEFT - RIGHT));
    }

    private String y(Object value) {
        return pixels(HEIGHT - BOTTOM - vertical.position().applyAsDouble(value) * (HEIGHT - TOP - BOTTOM));
    }

    private static String pixels(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    private static String label(Object tick) {
        return Html.text(tick instanceof String text ? ShortText.of(text, MOST_LABEL_CHARS) : tick);
    }
}
