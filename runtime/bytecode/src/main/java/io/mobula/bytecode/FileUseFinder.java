package io.mobula.bytecode;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.FileUse;
import io.mobula.bytecode.Instructions.Range;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Computes a {@link FileUse} from the calls that a {@link ReachedCode} visits. Confined to one thread. */
final class FileUseFinder implements ReachedCode.Observer {
    /** The patterns for the JDK match a method and the position of its argument. */
    private static final Pattern JDK_READS = Pattern.compile(
            "(java/nio/file/Files\\.(read.*|lines|list|walk.*|find|copy|new(BufferedReader|InputStream|DirectoryStream))"
                    + "|java/(io/FileReader|io/FileInputStream|util/Scanner|util/zip/ZipFile)\\.<init>"
                    + "|javax/imageio/ImageIO\\.read) 0");

    private static final Pattern JDK_WRITES = Pattern.compile(
            "(java/nio/file/Files\\.(write.*|create.*|delete.*|move|new(BufferedWriter|OutputStream|ByteChannel))"
                    + "|java/io/(FileWriter|FileOutputStream|PrintWriter|PrintStream|RandomAccessFile)\\.<init>"
                    + "|java/nio/channels/\\w*FileChannel\\.open|java/io/File\\.renameTo|java/lang/ProcessBuilder.*) 0"
                    + "|java/nio/file/Files\\.(copy|move) 1|javax/imageio/ImageIO\\.write 2");

    private static final Set<String> FOLDER_READS = Set.of("list", "listFiles");
    private static final Pattern LIBRARY_READS = Pattern.compile("(read|load).*");
    private static final Set<String> PATH_TYPES =
            Set.of("Ljava/lang/String;", "Ljava/nio/file/Path;", "Ljava/io/File;");

    /** A class initialiser is entered once for each of its statements. */
    private final Map<Instructions, List<Expression>> expressions = new HashMap<>();

    private final Set<Expression> reached = new LinkedHashSet<>();
    private final Set<String> read = new HashSet<>();
    private final Set<String> written = new HashSet<>();

    private FileUseFinder() {}

    static FileUse read(Class<?> owner, BodyCode body, List<String> objectClasses) {
        var finder = new FileUseFinder();
        var classes = ProgramClasses.around(owner);
        var code = new ReachedCode(classes, finder);
        code.start(body);
        code.captured(objectClasses);
        code.finish();
        var paths = new ConstantPaths(classes, finder.reached);
        for (Expression each : finder.reached)
            if (each.instruction() instanceof InvokeInstruction call && !paths.isOwn(call))
                finder.add(each, call, paths);
        return new FileUse(Set.copyOf(finder.read), Set.copyOf(finder.written));
    }

    @Override
    public void entered(Instructions code, Range range) {
        reached.addAll(expressions.computeIfAbsent(code, Expression::allOf).subList(range.from(), range.to()));
    }

    /** A library may write to any path that it gets, unless the name of its method says that it reads. */
    private void add(Expression at, InvokeInstruction call, ConstantPaths paths) {
        String owner = call.owner().asInternalName();
        if (OutsideCall.isLogging(owner)) return;
        boolean isOfTheJdk = ClassFiles.ofTheJdk(owner);
        MethodTypeDesc type = call.typeSymbol();
        if (owner.equals("java/io/File") && FOLDER_READS.contains(call.name().stringValue()))
            read.addAll(paths.of(at.operand(type.parameterCount())));
        // This scanner reads the text itself.
        if (owner.equals("java/util/Scanner") && call.type().equalsString("(Ljava/lang/String;)V")) return;
        for (int i = 0; i < type.parameterCount(); i++) {
            if (!PATH_TYPES.contains(type.parameterType(i).descriptorString())) continue;
            String use = owner + "." + call.name() + " " + i;
            boolean reads = isOfTheJdk
                    ? JDK_READS.matcher(use).matches()
                    : LIBRARY_READS.matcher(call.name()).matches();
            if (reads) read.addAll(paths.of(at.argument(type, i)));
            else if (!isOfTheJdk || JDK_WRITES.matcher(use).matches()) written.addAll(paths.of(at.argument(type, i)));
        }
    }
}
