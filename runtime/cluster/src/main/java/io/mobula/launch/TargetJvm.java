package io.mobula.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.reuse.JvmState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The JVM in which {@link Launcher} prepares a program. */
sealed interface TargetJvm {
    /** The loader of the program's class path. */
    ClassLoader loader();

    /** Leaves the program to {@code java} with these arguments. Returns only a failure, for the caller to throw. */
    Exception plainJava(List<String> arguments) throws Throwable;

    default void admit(List<Path> classPath, Optional<String> stamp, LaunchCache cache) throws NeedsNewJvm {}

    default void admit(CompiledSource source) throws NeedsNewJvm {}

    /** A JVM that was started for this program. */
    record New() implements TargetJvm {
        @Override
        public ClassLoader loader() {
            return ClassLoader.getSystemClassLoader();
        }

        @Override
        public Exception plainJava(List<String> arguments) throws Throwable {
            return PlainJava.exec(arguments);
        }
    }

    /** A JVM that runs one program after another. */
    record Warm(ClassLoader loader, ProgramCheck.Input input) implements TargetJvm {
        @Override
        public Exception plainJava(List<String> arguments) {
            return new NeedsNewJvm("the program needs JVM options or another order of the class path");
        }

        /** Remembers that the files were admitted, because the check reads every class. */
        @Override
        public void admit(List<Path> classPath, Optional<String> stamp, LaunchCache cache) throws NeedsNewJvm {
            if (classPath.isEmpty()) return;
            String subject = "warm start with " + input + " input of "
                    + classPath.stream().map(Path::toAbsolutePath).toList();
            if (stamp.flatMap(inputs -> cache.read(subject, inputs)).isPresent()) return;
            try {
                new ProgramCheck(input).checkFiles(new PathFiles(classPath));
            } catch (IOException unreadable) {
                throw new NeedsNewJvm("the class path cannot be checked: " + unreadable);
            }
            stamp.ifPresent(inputs -> cache.write(subject, inputs, "admitted".getBytes(UTF_8)));
        }

        @Override
        public void admit(CompiledSource source) throws NeedsNewJvm {
            var check = new ProgramCheck(input);
            for (Map.Entry<String, byte[]> file : source.classes().entrySet())
                check.checkClass(file.getKey(), file.getValue());
            source.classes().forEach(JvmState::inspect);
        }
    }
}
