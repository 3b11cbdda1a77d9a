package io.mobula.secret;

import io.mobula.api.Secrets;
import io.mobula.api.spi.ProjectName;
import java.util.List;

/**
 * A request about secrets, from a process without their key to a node.
 *
 * @param arguments those of the method of {@link ProjectSecrets} that the action stands for
 */
public record SecretRequest(ProjectName project, Action action, List<String> arguments) {
    /** Messages contain these names, so they must not change. */
    public enum Action {
        READ,
        LIST,
        SET,
        REMOVE,
        REENCRYPT,
        VALUE_KEY
    }

    /** The result of the method: its texts or its entries. */
    public record Reply(List<String> texts, List<Secrets.Entry> entries) {
        @Override
        public String toString() {
            return "Reply[hidden]";
        }
    }

    /** Carries the request out, on a node. */
    public Reply answer(JournalSecrets secrets) {
        return switch (action) {
            case READ -> texts(List.of(secrets.decrypt(arguments.getFirst())));
            case LIST -> new Reply(List.of(), secrets.list());
            case SET -> new Reply(List.of(), List.of(secrets.set(arguments.getFirst(), arguments.get(1))));
            case REMOVE -> texts(secrets.remove(arguments.getFirst()) ? arguments : List.of());
            case REENCRYPT -> texts(secrets.reencrypt(arguments.getFirst()));
            case VALUE_KEY ->
                texts(List.of(
                        arguments.isEmpty()
                                ? secrets.valueKey()
                                : secrets.valueKey(Long.parseLong(arguments.getFirst()))));
        };
    }

    private static Reply texts(List<String> texts) {
        return new Reply(texts, List.of());
    }

    /** Leaves out the arguments, which may contain a value. */
    @Override
    public String toString() {
        return action + " in " + project;
    }
}
