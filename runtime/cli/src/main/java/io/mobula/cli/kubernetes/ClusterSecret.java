package io.mobula.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.cli.certificate.CertificateFolder;
import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.cluster.ClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The Secret with the files of {@code mobula cluster init}. Helm does not own it, so it stays as the volumes do. */
record ClusterSecret(KubernetesApi api, String name) {
    /** @param scratch a folder in which the files are made, and then deleted */
    void createIfMissing(List<Pod> nodes, Path scratch) throws IOException {
        if (api.exists("secrets/" + name)) return;
        if (nodes.stream().anyMatch(pod -> pod.readySince().isPresent()))
            throw new IOException(
                    "The Secret %s is missing, and a new one would not fit the running nodes. Restore it, or correct secretName."
                            .formatted(name));
        var folder = new ClusterFolder(scratch);
        CertificateFolder tls = folder.certificates();
        new Certificates(tls).createAuthority(folder.initialise().toString());
        var files = new TreeMap<String, String>();
        for (Path file : List.of(folder.conf(), folder.token(), tls.caCertificate(), tls.caKey())) {
            files.put(file.getFileName().toString(), Files.readString(file));
            Files.delete(file);
        }
        api.create("secrets", Map.of("metadata", Map.of("name", name), "stringData", files));
    }

    String read(String file) throws IOException {
        String encoded = api.get("secrets/" + name)
                .path("data")
                .path(file)
                .stringValueOpt()
                .orElseThrow(() -> new IOException("The Secret %s lacks the file %s.".formatted(name, file)));
        return new String(Base64.getDecoder().decode(encoded), UTF_8);
    }
}
