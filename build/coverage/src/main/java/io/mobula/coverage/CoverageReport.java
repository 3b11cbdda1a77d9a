package io.mobula.coverage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IBundleCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.tools.ExecFileLoader;
import org.jacoco.report.DirectorySourceFileLocator;
import org.jacoco.report.FileMultiReportOutput;
import org.jacoco.report.IReportGroupVisitor;
import org.jacoco.report.IReportVisitor;
import org.jacoco.report.MultiReportVisitor;
import org.jacoco.report.html.HTMLFormatter;
import org.jacoco.report.xml.XMLFormatter;

/**
 * Writes one JaCoCo report with a group for each compiled module, and prints the totals of the modules. JaCoCo's own
 * goal {@code report-aggregate} would need a list of all modules.
 */
public final class CoverageReport {
    private static final String SOURCES = "src/main/java";
    private static final String CLASSES = "target/classes";
    private static final String ROW = "%-24s %24s %24s%n";
    private static final int TAB_WIDTH = 4;

    private CoverageReport() {}

    /** @param arguments the project's folder, and the folder that has {@code jacoco.exec} and gets the report */
    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[0]);
        Path output = Path.of(arguments[1]);
        var data = new ExecFileLoader();
        data.load(output.resolve("jacoco.exec").toFile());

        Path pages = output.resolve("java");
        IReportVisitor report = new MultiReportVisitor(List.of(
                new HTMLFormatter().createVisitor(new FileMultiReportOutput(pages.toFile())),
                new XMLFormatter().createVisitor(Files.newOutputStream(output.resolve("jacoco.xml")))));
        report.visitInfo(
                data.getSessionInfoStore().getInfos(),
                data.getExecutionDataStore().getContents());
        IReportGroupVisitor group = report.visitGroup("Mobula");
        System.out.printf(ROW, "module", "branches", "lines");
        for (Path module : modules(root)) {
            IBundleCoverage bundle = analyze(module, root.relativize(module).toString(), data.getExecutionDataStore());
            group.visitBundle(
                    bundle,
                    new DirectorySourceFileLocator(module.resolve(SOURCES).toFile(), "UTF-8", TAB_WIDTH));
            System.out.printf(ROW, bundle.getName(), share(bundle.getBranchCounter()), share(bundle.getLineCounter()));
        }
        report.visitEnd();
        int jvms = data.getSessionInfoStore().getInfos().size();
        System.out.println("Measured in " + jvms + " JVMs. The report is " + pages.resolve("index.html"));
    }

    private static List<Path> modules(Path root) throws IOException {
        try (Stream<Path> folders = Files.walk(root, 2)) {
            return folders.filter(folder -> !folder.startsWith(root.resolve("build")))
                    .filter(folder -> Files.isDirectory(folder.resolve(SOURCES)))
                    .filter(folder -> Files.isDirectory(folder.resolve(CLASSES)))
                    .sorted()
                    .toList();
        }
    }

    /** Leaves out generated classes, such as those of Protobuf. */
    private static IBundleCoverage analyze(Path module, String name, ExecutionDataStore data) throws IOException {
        var builder = new CoverageBuilder();
        var analyzer = new Analyzer(data, type -> {
            Path source = module.resolve(SOURCES).resolve(type.getPackageName() + "/" + type.getSourceFileName());
            if (Files.exists(source)) builder.visitCoverage(type);
        });
        analyzer.analyzeAll(module.resolve(CLASSES).toFile());
        return builder.getBundle(name);
    }

    private static String share(ICounter counter) {
        if (counter.getTotalCount() == 0) return "none";
        return String.format(
                Locale.ROOT,
                "%d of %d, %5.1f %%",
                counter.getCoveredCount(),
                counter.getTotalCount(),
                100 * counter.getCoveredRatio());
    }
}
