package io.mobula.cli.text;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProjectName;
import io.mobula.cli.text.Console.Style;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A text table. Each column is as wide as its widest cell; if the terminal is too narrow, the widest text columns are cut. Control characters in cells are escaped. */
public final class Table {
    public enum Align {
        LEFT,
        RIGHT
    }

    /** Whether the end of a cell may be cut if the terminal is too narrow. */
    public enum Ends {
        CUT,
        KEPT
    }

    public record Column(String title, Align align, Ends ends) {
        /** A column of text that may be cut. */
        public static Column text(String title) {
            return new Column(title, Align.LEFT, Ends.CUT);
        }

        /** A column of text that is never cut, such as ids, which users copy into other commands. */
        public static Column word(String title) {
            return new Column(title, Align.LEFT, Ends.KEPT);
        }

        /** A column of numbers, aligned to the right and never cut. */
        public static Column figure(String title) {
            return new Column(title, Align.RIGHT, Ends.KEPT);
        }
    }

    private static final String INDENT = "  ";
    private static final String GAP = "  ";

    /** Smallest width to which a text column is cut. */
    private static final int MIN_WIDTH = 8;

    private final List<Column> columns;
    private final List<List<String>> rows = new ArrayList<>();

    public Table(Column... columns) {
        this.columns = List.of(columns);
    }

    public Table row(String... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException(
                    "A row of " + cells.length + " cells in a table of " + columns.size() + " columns");
        }
        rows.add(Arrays.stream(cells).map(PrintableText::of).toList());
        return this;
    }

    /** This table with a second column for the project of each row, unless all are of the default project. */
    public Table withProjects(List<String> projects) {
        if (projects.stream().allMatch(ProjectName.DEFAULT.text()::equals)) return this;
        var titles = new ArrayList<>(columns);
        titles.add(1, Column.word("PROJECT"));
        var wider = new Table(titles.toArray(Column[]::new));
        for (int i = 0; i < rows.size(); i++) {
            var cells = new ArrayList<>(rows.get(i));
            cells.add(1, projects.get(i));
            wider.rows.add(cells);
        }
        return wider;
    }

    public void print(Console console) {
        int[] widths = widths();
        if (console.width().isPresent()) fit(widths, console.width().getAsInt());
        List<String> titles = columns.stream().map(Column::title).toList();
        console.line(INDENT + console.styled(Style.FAINT, line(titles, widths)));
        for (List<String> row : rows) console.line(INDENT + line(row, widths));
    }

    private int[] widths() {
        int[] widths = new int[columns.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = columns.get(i).title().length();
            for (List<String> row : rows)
                widths[i] = Math.max(widths[i], row.get(i).length());
        }
        return widths;
    }

    /** Makes columns narrower until the table fits the terminal, always the widest one that may be cut. */
    private void fit(int[] widths, int columnsOfTerminal) {
        int room = columnsOfTerminal - INDENT.length() - GAP.length() * (widths.length - 1);
        while (Arrays.stream(widths).sum() > room) {
            int widest = -1;
            for (int i = 0; i < widths.length; i++) {
                boolean cuttable = columns.get(i).ends() == Ends.CUT && widths[i] > MIN_WIDTH;
                if (cuttable && (widest < 0 || widths[i] > widths[widest])) widest = i;
            }
            if (widest < 0) return;
            widths[widest]--;
        }
    }

    private static String cut(String cell, int width) {
        return cell.length() <= width ? cell : cell.substring(0, Math.max(0, width - 1)) + "…";
    }

    private String line(List<String> full, int[] widths) {
        List<String> cells = IntStream.range(0, widths.length)
                .mapToObj(i -> cut(full.get(i), widths[i]))
                .toList();
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            if (i > 0) line.append(GAP);
            String padding = " ".repeat(widths[i] - cells.get(i).length());
            boolean right = columns.get(i).align() == Align.RIGHT;
            line.append(right ? padding : "").append(cells.get(i)).append(right ? "" : padding);
        }
        return line.toString().stripTrailing();
    }
}
