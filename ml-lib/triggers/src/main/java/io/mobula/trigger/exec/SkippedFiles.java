package io.mobula.trigger.exec;

import io.mobula.run.RunClient;
import io.mobula.run.view.Words;
import io.mobula.trigger.files.ListedFile;
import io.mobula.trigger.files.Listing;
import io.mobula.trigger.log.Source;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;

/** Describes the files that a new or changed trigger would leave out, because they exist already. */
public record SkippedFiles(RunClient client, Source.NewFiles source) {
    private static final String REMEDY = ". To include them, touch them or write them again afterwards";
    private static final String UNCOUNTED =
            "starts no run for the files that exist already, which `mobula triggers test` counts" + REMEDY;

    /**
     * Empty if there are none. It sends no request to S3.
     *
     * @param before the source that the trigger has now
     */
    public Optional<String> describe(Optional<Source> before) {
        Optional<Source.NewFiles> watched = before.filter(Source.NewFiles.class::isInstance)
                .map(Source.NewFiles.class::cast)
                .filter(source::hasLocationOf);
        if (watched.filter(old -> old.glob().equals(source.glob())).isPresent()) return Optional.empty();
        if (source.isInS3()) return Optional.of(UNCOUNTED);
        try {
            Listing listing = list(source);
            // The folder may exist only on the control nodes.
            if (listing.files().isEmpty()
                    && listing.folders().isEmpty()
                    && !client.storage().isEmbedded()) return Optional.of(UNCOUNTED);
            var skipped = new HashSet<>(
                    listing.files().stream().map(ListedFile::address).toList());
            if (watched.isPresent()) list(watched.get()).files().forEach(file -> skipped.remove(file.address()));
            return skipped.isEmpty()
                    ? Optional.empty()
                    : Optional.of("starts no run for " + Words.count(skipped.size(), "existing file") + REMEDY);
        } catch (IOException _) {
            return Optional.of(UNCOUNTED);
        }
    }

    private Listing list(Source.NewFiles files) throws IOException {
        return ChangedFiles.list(files, client.storage().secrets());
    }
}
