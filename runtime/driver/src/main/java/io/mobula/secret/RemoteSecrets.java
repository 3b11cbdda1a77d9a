package io.mobula.secret;

import io.mobula.api.Secret;
import io.mobula.api.Secrets;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.ProjectName;
import io.mobula.secret.SecretRequest.Action;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The secrets of a process without the cluster's token. A node checks its role, and encrypts and decrypts for it. */
public final class RemoteSecrets implements ProjectSecrets {
    private final ProjectName project;
    private final Function<SecretRequest, SecretRequest.Reply> nodes;

    /** The keys of values by the arguments that fetched them. They do not change while the cluster runs. */
    private final Map<List<String>, String> valueKeys = new ConcurrentHashMap<>();

    public RemoteSecrets(ProjectName project, Function<SecretRequest, SecretRequest.Reply> nodes) {
        this.project = project;
        this.nodes = nodes;
    }

    @Override
    public Secret read(String name) {
        return new DecryptedSecret(name, ask(Action.READ, name).texts().getFirst());
    }

    @Override
    public List<Secrets.Entry> list() {
        return ask(Action.LIST).entries();
    }

    @Override
    public Secrets.Entry set(String name, String value) {
        JournalSecrets.check(value); // a message would replace characters that UTF-8 cannot hold
        return ask(Action.SET, name, value).entries().getFirst();
    }

    @Override
    public boolean remove(String name) {
        return !ask(Action.REMOVE, name).texts().isEmpty();
    }

    @Override
    public List<String> reencrypt(String earlierKey) {
        return ask(Action.REENCRYPT, earlierKey).texts();
    }

    @Override
    public String valueKey() {
        return fetchKey();
    }

    @Override
    public String valueKey(long keyId) {
        try {
            return fetchKey(Long.toString(keyId));
        } catch (ConnectionException e) {
            if (e.code() != ErrorCode.ACCESS_DENIED) throw e;
            throw new ValueException(ErrorCode.SECRET_UNREADABLE, "A value contains a secret. " + e.detail(), e);
        }
    }

    private String fetchKey(String... arguments) {
        String key = valueKeys.get(List.of(arguments));
        if (key == null) {
            key = ask(Action.VALUE_KEY, arguments).texts().getFirst();
            valueKeys.put(List.of(arguments), key);
        }
        return key;
    }

    private SecretRequest.Reply ask(Action action, String... arguments) {
        return nodes.apply(new SecretRequest(project, action, List.of(arguments)));
    }
}
