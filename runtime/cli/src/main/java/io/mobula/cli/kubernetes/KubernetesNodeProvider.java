package io.mobula.cli.kubernetes;

import io.mobula.api.resource.NodeProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Provides nodes as pods, which it makes from the PodTemplates of the Helm chart. */
public final class KubernetesNodeProvider implements NodeProvider {
    private static final List<String> SETTINGS = List.of("templates", "server", "account");

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public Pool open(Path folder, Map<String, String> settings) throws IOException {
        for (String key : settings.keySet())
            if (!SETTINGS.contains(key))
                throw new IllegalArgumentException("The provider kubernetes has no setting %s. It has %s."
                        .formatted(key, String.join(", ", SETTINGS)));
        List<String> templates = List.of(settings.getOrDefault("templates", "").split(",", -1));
        if (!templates.stream().allMatch(name -> name.matches("[a-z0-9][-a-z0-9]{0,57}")))
            throw new IllegalArgumentException(
                    "The provider kubernetes needs --set templates=NAME,NAME with the names of PodTemplates: up to 58 small letters, digits and hyphens each.");
        String server = settings.getOrDefault("server", KubernetesApi.OWN_SERVER);
        if (!server.startsWith("https://"))
            throw new IllegalArgumentException(
                    "The setting server must begin with https://, because requests carry a token.");
        var api = KubernetesApi.connect(server, Path.of(settings.getOrDefault("account", KubernetesApi.OWN_ACCOUNT)));
        try {
            return new PodPool(api, templates);
        } catch (IOException | RuntimeException failure) {
            api.close();
            throw failure;
        }
    }
}
