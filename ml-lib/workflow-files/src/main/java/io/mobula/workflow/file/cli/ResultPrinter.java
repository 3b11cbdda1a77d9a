package io.mobula.workflow.file.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.workflow.Content;
import io.mobula.workflow.HttpCall;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.spi.ForeignValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prints the result of a run: a text as it is, binary or large output byte for byte, and any other value as JSON. Secrets
 * are masked unless the user asks for them. The exit code is 0 only if the output is the whole, unchanged result.
 */
final class ResultPrinter {
    private static final int MASKED = 3;

    private final CommandProvider.Terminal terminal;
    private final boolean showsSecrets;

    /** The stream behind the terminal's writer, taken before the output of steps is hidden. */
    private final PrintStream bytes = System.out;

    ResultPrinter(CommandProvider.Terminal terminal, boolean showsSecrets) {
        this.terminal = terminal;
        this.showsSecrets = showsSecrets;
    }

    /** Returns the exit code. */
    int print(@Nullable Object result) {
        if (result == null) return 0;
        Optional<Content> raw = Data.content(result).filter(content -> !content.isSmall() || isBinary(result));
        boolean isMasked = raw.isPresent() ? printBytes(raw.get()) : printText(Data.plain(withBase64(result)));
        if (raw.isPresent() ? bytes.checkError() : terminal.out().checkError()) {
            terminal.err()
                    .println("The result could not be written whole: standard output is closed, or its disk is full.");
            return 1;
        }
        if (!isMasked) return 0;
        terminal.err()
                .println("The result contains a secret, which is shown as ***. --show-secrets prints it unchanged.");
        return MASKED;
    }

    private boolean printText(@Nullable Object value) {
        String text = value == null ? "" : Data.text(value);
        String masked = showsSecrets ? text : SecretMask.ofProcess().apply(text);
        terminal.out().print(masked);
        if (!masked.isEmpty() && !masked.endsWith("\n")) terminal.out().println();
        terminal.out().flush();
        return !masked.equals(text);
    }

    private boolean printBytes(Content content) {
        var masked = new MaskedStream(bytes);
        try (InputStream in = content.open()) {
            in.transferTo(showsSecrets ? bytes : masked);
            masked.close();
            masked.flush();
            return masked.hasMasked();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** JSON has no bytes, so binary parts become objects with the field {@code base64}. */
    private static @Nullable Object withBase64(@Nullable Object value) {
        return switch (value) {
            case Collection<?> items ->
                items.stream().map(ResultPrinter::withBase64).toList();
            case Map<?, ?> fields -> {
                var all = new LinkedHashMap<Object, @Nullable Object>();
                fields.forEach((key, field) -> all.put(key, withBase64(field)));
                yield all;
            }
            case ForeignValue object -> "<" + object + ">";
            case null, default ->
                isBinary(value)
                        ? Map.of(
                                "base64",
                                Base64.getEncoder()
                                        .encodeToString(Data.content(value)
                                                .orElseThrow()
                                                .bytes()))
                        : value;
        };
    }

    private static boolean isBinary(@Nullable Object value) {
        if (!(value instanceof HttpCall.Answer answer))
            return Data.content(value).filter(content -> !content.isText(UTF_8)).isPresent();
        try {
            var _ = answer.text();
            return false;
        } catch (IllegalStateException notText) {
            return true;
        }
    }
}
