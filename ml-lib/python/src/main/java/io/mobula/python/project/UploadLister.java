package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.python.PythonException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The JVM beside a Python client, which tells {@code mobula._client.listing} the files of each upload. So ignored files
 * never leave that machine. It ends with its socket.
 *
 * <p>A message is a list of texts. Each text ends with NUL, and an empty one ends the list. A question has only the folder.
 * An answer has pairs of a kind and a value.
 */
public final class UploadLister {
    private UploadLister() {}

    /** @param arguments the path of the client's socket */
    public static void main(String[] arguments) {
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]))) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(socket));
            for (List<String> question = read(in); !question.isEmpty(); question = read(in)) {
                List<String> answer = answer(Path.of(question.getFirst()));
                var text = new StringBuilder();
                answer.forEach(item -> text.append(item).append('\0'));
                Channels.newOutputStream(socket)
                        .write(text.append('\0').toString().getBytes(UTF_8));
            }
        } catch (IOException clientHasEnded) {
            // Ctrl-C may come before the answer.
        }
    }

    /** Empty at the end of the stream. */
    private static List<String> read(InputStream in) throws IOException {
        var items = new ArrayList<String>();
        var item = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next != 0) item.write(next);
            else if (item.size() == 0) return items;
            else {
                items.add(item.toString(UTF_8));
                item.reset();
            }
        }
        return List.of();
    }

    private static List<String> answer(Path project) {
        try {
            ProjectListing listing = ProjectListing.ofNamed(project, Set.of());
            var answer = new ArrayList<String>();
            for (ProjectListing.Found one : listing.found)
                if (!one.isPrivate()) answer.addAll(List.of("file", one.path()));
            IgnoredList.entries(listing).forEach(entry -> answer.addAll(List.of("ignored", entry)));
            IgnoredList.note(listing).ifPresent(note -> answer.addAll(List.of("note", note)));
            Surroundings.of(project, Map.of()).requirements().stream()
                    .flatMap(file -> Requirements.FILES.stream().map(file::resolveSibling))
                    .filter(Files::isRegularFile)
                    .forEach(file -> answer.addAll(List.of("above", file.toString())));
            return answer;
        } catch (PythonException refused) {
            return List.of("refusal", String.valueOf(refused.getMessage()));
        } catch (IOException failure) {
            return List.of(
                    "refusal",
                    String.valueOf(
                            ProjectListing.refusal(project, failure.toString()).getMessage()));
        }
    }
}
