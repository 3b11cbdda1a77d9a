package io.mobula.run.view;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.AttachedRuns;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressReader;
import io.mobula.run.record.RecordJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Describes a sweep or training run in words, from its progress log. For other runs all results are empty. */
public record RunProgress(RecordJournal journal, String run) {
    /** A few sentences about the present state. */
    public List<String> summary() {
        return read().map(ProgressModel::summary).orElse(List.of());
    }

    /** The entries of the run's log. A trial or an attempt takes the place of a step. */
    public List<StepLog> log() {
        return read().map(ProgressModel::log).orElse(List.of()).stream()
                .map(line -> new StepLog(
                        line.subject(), line.isFailure() ? StepLog.Kind.FAILURE : StepLog.Kind.NOTICE, line.text()))
                .toList();
    }

    /** See {@link ProgressModel#copyFiles}. */
    public List<Path> copyFiles(RunStorage storage, Path folder) throws IOException {
        Optional<ProgressModel<?>> model = read();
        return model.isEmpty() ? List.of() : model.get().copyFiles(new RunData(storage, run), folder);
    }

    @SuppressWarnings("rawtypes") // a class literal has no type arguments
    private Optional<ProgressModel<?>> read() {
        if (ProgressHeader.find(journal, run).isEmpty()) return Optional.empty();
        Optional<String> kind =
                new RunStore(journal).find(run).map(found -> AttachedRuns.progressKind(found.summary()));
        return ServiceLoader.load(ProgressModel.class, ProgressModel.class.getClassLoader()).stream()
                .filter(provider -> kind.equals(Optional.of(provider.get().kind())))
                .findFirst()
                .flatMap(provider -> new ProgressReader<ProgressModel<?>>(run, provider::get).refresh(journal));
    }
}
