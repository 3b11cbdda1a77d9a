package io.mobula.runstorage;

import io.mobula.api.Mobula;
import io.mobula.api.error.ValueException;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.LastingLoader;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.ProjectWatch;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.ReadWatch;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueDigest;
import io.mobula.api.spi.ValueOutline;
import io.mobula.code.ClassPathScan;
import io.mobula.code.JobLoader;
import io.mobula.code.Sha256;
import io.mobula.core.message.Demand;
import io.mobula.durable.DurableValues;
import io.mobula.folders.OpenedFiles;
import io.mobula.folders.ProjectUse;
import io.mobula.secret.ProjectSecrets;
import io.mobula.secret.SealedValues;
import io.mobula.session.Demands;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import io.mobula.session.value.SavedValueCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The part of {@link RunStorage} that is the same for embedded programs and on clusters. */
abstract class JobRunStorage implements StateStorage {
    private final JobRuntime runtime;
    private final ProjectName project;
    private final SavedValueCodec values;
    private final SealedValues sealed;
    private final Map<ClassLoader, List<Path>> classPaths = Collections.synchronizedMap(new WeakHashMap<>());
    private final FieldLists fieldLists = new FieldLists(this::journal);

    JobRunStorage(JobRuntime runtime, ProjectName project, SavedValueCodec values) {
        this.runtime = runtime;
        this.project = project;
        this.values = values.withFieldLists(fieldLists::find);
        this.sealed = new SealedValues(values.files(), this::secrets);
    }

    @Override
    public void checkStatics(String title, Object function) {
        runtime.payloads().checkLasting(title, function);
    }

    @Override
    public final ProjectName project() {
        return project;
    }

    @Override
    public final Journal journal() {
        return ProjectJournal.of(wholeJournal(), project);
    }

    @Override
    public final Mobula viewOf(ProjectName other) {
        return runtime.root().viewOf(other);
    }

    @Override
    public abstract ProjectSecrets secrets();

    @Override
    public final SavedValue save(@Nullable Object value, String name) {
        return values.save(value, name, fieldLists::write);
    }

    @Override
    public DurableValues files() {
        return values.files();
    }

    @Override
    public final byte[] encodeState(Object state, Map<Object, String> mapValues) {
        return sealed.saveInline(values.encodeState(state, mapValues, fieldLists::write));
    }

    @Override
    public final @Nullable Object loadState(SavedValue saved, MobulaSession session) {
        return loadState(saved, session, actorClasses(session));
    }

    @Override
    public final @Nullable Object loadState(SavedValue saved, MobulaSession session, ClassLoader classes) {
        SealedValues.Opened opened = sealed.open(saved);
        opened.addSecretsToProcess();
        return values.loadState(opened.value(), session, classes);
    }

    @Override
    public final ClassLoader programClasses() {
        return values.programClasses();
    }

    @Override
    public final ClassLoader actorClasses(MobulaSession session) {
        return values.actorClasses(session.runtime());
    }

    @Override
    public final SavedValue saveSealed(@Nullable Object value, String name) {
        return sealed.save(files -> values.with(files).save(value, name, fieldLists::write));
    }

    @Override
    public final SecretMask secretsIn(SavedValue value) {
        return sealed.open(value).mask();
    }

    @Override
    public final byte[] encrypt(byte[] plain) {
        return sealed.sealInline(plain, SecretMask.ofProcess().valuesIn(plain));
    }

    @Override
    public final byte[] decrypt(byte[] encrypted) {
        SealedValues.Opened opened = sealed.open(new SavedValue(encrypted, List.of()));
        opened.addSecretsToProcess();
        return opened.value().bytes();
    }

    @Override
    public final @Nullable Object load(SavedValue value, ClassLoader classes) {
        SealedValues.Opened opened = sealed.open(value);
        opened.addSecretsToProcess();
        return values.with(opened.files()).load(opened.value(), classes);
    }

    @Override
    public final ValueDigest digest(@Nullable Object value, ClassLoader classes, UnaryOperator<Object> replace) {
        return values.digest(value, classes, replace);
    }

    @Override
    public final ValueOutline outline(SavedValue value, ValueOutline.Limits limits) {
        try {
            SealedValues.Opened opened = sealed.open(value);
            return values.with(opened.files()).outline(opened.value(), limits, opened.mask());
        } catch (ValueException unreadable) {
            return ValueOutline.unread(unreadable.detail());
        }
    }

    @Override
    public final ValueOutline exactOutline(SavedValue value, int maxItems) {
        SealedValues.Opened opened = sealed.open(value);
        return values.with(opened.files()).exactOutline(opened.value(), maxItems);
    }

    @Override
    public final boolean claim(SavedValue value) {
        return values.claim(value);
    }

    @Override
    public final List<Path> classPath(ClassLoader classes) {
        return classPaths.computeIfAbsent(
                LastingLoader.resolve(classes),
                loader -> loader instanceof JobLoader job ? job.paths() : ClassPathScan.ofThisJvm(loader));
    }

    @Override
    public final String hashFile(Path file) throws IOException {
        return file.toString().endsWith(".jar") ? Sha256.of(file) : Sha256.ofData(file);
    }

    @Override
    public final Optional<ReadWatch> watchReads(Collection<Path> folders) {
        return OpenedFiles.watch(folders);
    }

    @Override
    public final Optional<ProjectWatch> watchProject() {
        return ProjectUse.watch(Providers.get().programFiles().flatMap(ProgramFiles::copy));
    }

    @Override
    public final boolean isEmbedded() {
        return runtime.isEmbedded();
    }

    @Override
    public final Optional<String> job() {
        return isEmbedded() ? Optional.empty() : Optional.of(runtime.job().toString());
    }

    @Override
    public final void reportQueuedSteps(Map<Resources, Integer> counts) {
        var demands = new LinkedHashMap<Demand, Integer>();
        counts.forEach((resources, count) -> demands.merge(Demands.of(resources), count, Integer::sum));
        runtime.process().reports().setQueuedSteps(runtime.job(), demands);
    }

    @Override
    public final Optional<String> projectLimit() {
        return Optional.ofNullable(
                runtime.process().reports().resourceUsers().limited().get(runtime.job()));
    }

    @Override
    public final void nameAtEnd(String kind, String name, BooleanSupplier isActive) {
        runtime.stoppedWork().add(kind, name, isActive);
    }

    @Override
    public final void beforeClose(Runnable action) {
        runtime.beforeEnd().add(action);
    }
}
