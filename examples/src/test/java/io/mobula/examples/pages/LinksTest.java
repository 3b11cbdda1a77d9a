package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the links between the Markdown files of the project. */
class LinksTest {
    private static final Set<String> GENERATED = Set.of("target", "dist", "node_modules", ".git");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s#]*)(?:#([^)\\s]*))?\\)");

    @Test
    void everyRelativeLinkHasItsFileAndHeading() throws IOException {
        var broken = new ArrayList<String>();
        int checked = 0;
        for (Path file : markdownFiles(Page.ROOT)) {
            String prose = withoutBlocks(file).replaceAll("`[^`\n]*`", "");
            for (var link : RELATIVE_LINK.matcher(prose).results().toList()) {
                Path target = link.group(1).isEmpty() ? file : file.resolveSibling(link.group(1));
                String anchor = link.group(2);
                if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor)))
                    broken.add(Page.ROOT.relativize(file) + ": " + link.group().substring(1));
                checked++;
            }
        }
        assertEquals(List.of(), broken);
        assertTrue(checked > 300, "Only " + checked + " links were found");
    }

    @Test
    void theIndexListsEachDesignDecisionWithItsTitle() throws IOException {
        Path folder = Page.ROOT.resolve("docs/adr");
        List<String> index = Files.readAllLines(folder.resolve("README.md"));
        var missing = new ArrayList<String>();
        for (Path record : markdownFiles(folder)) {
            String title = Files.readAllLines(record).getFirst().substring("# ".length());
            String line = "- [" + title + "](" + record.getFileName() + ")";
            if (!record.endsWith("README.md") && !index.contains(line)) missing.add(line);
        }
        assertEquals(List.of(), missing, "Add these lines to docs/adr/README.md");
    }

    /** Makes the anchors of a page's headings as GitHub does. */
    private static List<String> anchors(Path page) throws IOException {
        return withoutBlocks(page)
                .lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .toList();
    }

    private static String withoutBlocks(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?ms)^ *```.*?^ *```$", "");
    }

    private static List<Path> markdownFiles(Path top) throws IOException {
        var files = new ArrayList<Path>();
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = folder.getFileName().toString(); // Linters write their hidden folders meanwhile.
                boolean skipped = !folder.equals(top) && (GENERATED.contains(name) || name.startsWith("."));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) files.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
