package io.mobula.data.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.data.plan.WorkFolder;
import io.mobula.workflow.spi.RemoteStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The drafts behind a URL. It finds the files that were there when it was made. */
final class RemoteDrafts implements WorkFolder {
    private final RemoteStorage storage;
    private final String folder;
    private final Map<String, RemoteStorage.Entry> files = new HashMap<>();

    RemoteDrafts(RemoteStorage storage, String folder) throws IOException {
        this.storage = storage;
        this.folder = folder;
        for (RemoteStorage.Entry entry : storage.list(folder))
            files.put(entry.url().substring(folder.length()), entry);
    }

    @Override
    public boolean has(String name) {
        return files.containsKey(name);
    }

    @Override
    public String read(String name) throws IOException {
        RemoteStorage.Entry entry = files.get(name);
        Optional<InputStream> file = entry == null ? Optional.empty() : storage.open(entry, 0);
        try (InputStream in = file.orElseThrow(() -> new NoSuchFileException(folder + name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Override
    public void write(String name, String text) throws IOException {
        put(storage, folder + name, text);
    }

    static void put(RemoteStorage storage, String url, String text) throws IOException {
        Path file = Files.createTempFile("mobula-table", ".txt");
        try {
            storage.put(url, Files.writeString(file, text));
        } finally {
            Files.delete(file);
        }
    }

    @Override
    public Optional<Path> path() {
        return Optional.empty();
    }
}
