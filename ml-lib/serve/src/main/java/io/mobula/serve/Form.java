package io.mobula.serve;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Forms;
import java.util.List;
import java.util.Optional;

/**
 * The fields and files of an HTML form. A route with this input takes {@code multipart/form-data} and {@code application/x-www-form-urlencoded}.
 *
 * @param parts in the order of the request
 */
public record Form(List<Part> parts) {
    /**
     * One field or file.
     *
     * @param fileName the name that the client gave to a file. It can be any text, so do not use it as a path
     */
    public record Part(String name, Optional<String> fileName, Media content) {
        /** Failure: {@link BadRequest} if the content is not UTF-8. */
        public String text() {
            return Forms.text(content.bytes(), "Field \"" + name + "\"");
        }
    }

    public Form {
        parts = List.copyOf(parts);
    }

    /** Returns all parts with this name, for fields that may be missing or repeated. */
    public List<Part> all(String name) {
        return parts.stream().filter(part -> part.name.equals(name)).toList();
    }

    /** Returns the text of a field. Failure: {@link BadRequest} if it is missing, repeated or not UTF-8. */
    public String text(String name) {
        return only(name).text();
    }

    /** Returns the content of a file. Failure: {@link BadRequest} if it is missing or repeated. */
    public Media file(String name) {
        return only(name).content;
    }

    private Part only(String name) {
        List<Part> found = all(name);
        if (found.size() == 1) return found.getFirst();
        throw new BadRequest("Field \"" + name + "\" is " + (found.isEmpty() ? "missing" : "repeated"));
    }
}
