package io.mobula.errors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.tools.ToolProvider;

/** An error code with the two parts of its Javadoc, as Markdown for the cells of a table. */
record DocumentedCode(String name, String exception, String happened, String remedy) {
    /** Reads the enum constants of a source file, or its constant {@code CODE}. */
    static List<DocumentedCode> read(Path source) throws IOException {
        String owner = source.getFileName().toString().replace(".java", "");
        List<DocumentedCode> codes = new ArrayList<>();
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var task = (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
            var scanner = new TreePathScanner<Void, Void>() {
                @Override
                public Void visitVariable(VariableTree field, Void unused) {
                    String javadoc = Objects.toString(Trees.instance(task).getDocComment(getCurrentPath()), "");
                    boolean inEnum = getCurrentPath().getParentPath().getLeaf().getKind() == Tree.Kind.ENUM;
                    if (inEnum && field.getInitializer() instanceof NewClassTree constant) {
                        codes.add(of(field.getName().toString(), exceptionOf(constant, owner), javadoc));
                    } else if (field.getName().contentEquals("CODE")
                            && field.getInitializer() instanceof LiteralTree code) {
                        codes.add(of(code.getValue().toString(), owner, javadoc));
                    }
                    return null;
                }
            };
            scanner.scan(task.parse(), null);
        }
        assertFalse(codes.isEmpty(), source + " has no codes");
        return codes;
    }

    /** A constant of {@code ErrorCode} names its exception. The enum of a library lies inside its exception. */
    private static String exceptionOf(NewClassTree constant, String owner) {
        var arguments = constant.getArguments();
        return arguments.isEmpty() ? owner : arguments.getFirst().toString().replace(".class", "");
    }

    private static DocumentedCode of(String name, String exception, String javadoc) {
        String[] parts = markdown(javadoc).split(" Remedy: ", -1);
        assertEquals(2, parts.length, name + " needs a Javadoc of the form \"What happened. Remedy: What to do.\"");
        return new DocumentedCode(name, exception, parts[0], parts[1]);
    }

    /** On the site, the pages of the manual lie one folder above the root of the Javadoc. */
    private static String markdown(String javadoc) {
        String text = javadoc.strip()
                .replaceAll("\\s+", " ")
                .replaceAll("<a href=\"\\{@docRoot}/\\.\\./([\\w/-]+)\\.html([^\"]*)\">(.+?)</a>", "[$3]($1.md$2)")
                .replaceAll("\\{@link (\\w+)#(\\w+)}", "`$1.$2`")
                .replaceAll("\\{@code (.+?)}", "`$1`")
                .replace("|", "\\|");
        assertFalse(text.contains("{@"), "A tag has no Markdown form here: " + text);
        return text;
    }
}
