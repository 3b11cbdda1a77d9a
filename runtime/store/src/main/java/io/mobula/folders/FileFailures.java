package io.mobula.folders;

import java.io.FileNotFoundException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.nio.file.Path;
import io.mobula.api.spi.ProgramFiles;
import java.util.stream.Stream;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.spi.PrintableText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/** Words the failures of this package. */
public final class FileFailures {
    private static final int MAX_CAUSES = 16;

private FileFailures() {}

    public static JobException notSent(Throwable failure) {
        return new JobException(
                ErrorCode.FILES_NOT_SENT, "The program's folder cannot travel: " + describe(failure), null);
    }

    /** Present if Java code has failed because it lacked a path that has stayed behind. */
    static Optional<JobException> ofWithheld(Throwable failure, ProgramFiles.Copy copy, Path workingFolder) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> cause instanceof NoSuchFileException || cause instanceof FileNotFoundException)
                .map(cause -> String.valueOf(cause.getMessage()).replaceFirst("(?s) \\([^(]*\\)$| -> .*|\0.*", ""))
                .map(name -> workingFolder.resolve(name).normalize())
                .flatMap(missing -> copy.withheld().stream().filter(path -> missing.startsWith(copy.folder().resolve(path))))
                .findFirst()
                .map(path -> new JobException(ErrorCode.FILES_NOT_SENT, PrintableText.of("The code looks for " + path + ", which was not sent. " + copy.remedy()), null));
    }

    /** A plain {@code IOException} has a message for users. Other classes tell the cause only by their names. */
    static String describe(Throwable failure) {
        if (failure instanceof ExecutionException || failure instanceof UncheckedIOException)
            return describe(Objects.requireNonNull(failure.getCause()));
        return PrintableText.of(
                failure.getClass() == IOException.class ? String.valueOf(failure.getMessage()) : failure.toString());
    }
}
