package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.workflow.file.kind.CommandStep;
import io.mobula.workflow.file.kind.HttpStep;
import io.mobula.workflow.file.kind.JavaStep;
import io.mobula.workflow.file.kind.MailStep;
import io.mobula.workflow.file.kind.ScriptStep;
import io.mobula.workflow.file.kind.ShellStep;
import io.mobula.workflow.file.kind.SlackStep;
import io.mobula.workflow.file.kind.SqlStep;
import io.mobula.workflow.file.spi.FileExtension;
import io.mobula.workflow.file.spi.RecipeKind;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The kinds of step that a class path has, by their keys, with Mobula's own first. */
record StepKinds(SequencedMap<String, Entry> byKey) {
    /** The way in which a kind does the work of its steps. */
    sealed interface Work {
        record ByRecipe(RecipeKind kind) implements Work {}

        record ByRun(StepKind kind) implements Work {}
    }

    /** A kind with its settings. The second ones stand beside the kind's own key. */
    record Entry(Work work, StepSetting schema, SettingForm.Group besides) {
        static Entry of(RecipeKind kind) {
            return new Entry(new Work.ByRecipe(kind), kind.schema(), new SettingForm.Group(kind.besides(), List.of()));
        }

        static Entry of(StepKind kind) {
            return new Entry(new Work.ByRun(kind), kind.schema(), new SettingForm.Group(List.of(), List.of()));
        }

        boolean mustProduce() {
            return work instanceof Work.ByRecipe(RecipeKind kind) && kind.mustProduce();
        }

        /** The further keys of a step that belong to this kind. */
        List<String> keys() {
            Stream<String> assets = AssetOptions.KEYS.stream().filter(key -> !(mustProduce() && key.equals("checks")));
            return Stream.concat(besides.keys().stream(), assets).toList();
        }

        boolean hasBelow(String key) {
            SettingForm form = schema.form instanceof SettingForm.Either either ? either.withKeys().form : schema.form;
            return form instanceof SettingForm.Group group && group.keys().contains(key);
        }
    }

    /** They have their own list of services, because a fat jar may keep only one list of each name. */
    static final List<FileExtension> EXTENSIONS =
            ServiceLoader.load(FileExtension.class, StepKinds.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    private static final List<RecipeKind> OWN_WITH_RECIPE = Stream.concat(
                    Stream.of(new CommandStep(), new ShellStep(), new ScriptStep(), new HttpStep(), new JavaStep()),
                    EXTENSIONS.stream().flatMap(extension -> extension.kinds().stream()))
            .toList();

    private static final List<StepKind> OWN_WITH_RUN = List.of(new SqlStep(), new SlackStep(), new MailStep());

    private static final List<Entry> OWN = Stream.concat(
                    OWN_WITH_RECIPE.stream().map(Entry::of),
                    OWN_WITH_RUN.stream().map(Entry::of))
            .toList();

    /** Throws {@link IllegalArgumentException} if a kind cannot be loaded, or its key is taken. */
    static StepKinds of(ClassLoader loader) {
        var kinds = new StepKinds(new LinkedHashMap<>());
        OWN.forEach(own -> kinds.byKey.put(own.schema.key, own));
        try {
            ServiceLoader.load(StepKind.class, loader).forEach(kinds::add);
        } catch (ServiceConfigurationError | LinkageError broken) {
            throw new IllegalArgumentException(
                    "a kind of step cannot be loaded: " + broken + ". Fix its jar, or remove it from the class path",
                    broken);
        }
        return kinds;
    }

    private void add(StepKind kind) {
        Entry entry = Entry.of(kind);
        String key = entry.schema.key;
        String name = kind.getClass().getName();
        if (!(entry.schema.form instanceof SettingForm.Group))
            throw new IllegalArgumentException("the schema of " + name + " must be a StepSetting.group");
        if (stepKeys().contains(key))
            throw new IllegalArgumentException(name + " wants the key " + quote(key)
                    + ", which steps have already. Give the kind another key, or remove its jar");
        byKey.put(key, entry);
    }

    /** The keys that some step can have. */
    List<String> stepKeys() {
        return Stream.of(
                        byKey.keySet().stream(),
                        StepReader.KEYS.stream(),
                        byKey.values().stream().flatMap(entry -> entry.keys().stream()))
                .flatMap(keys -> keys)
                .distinct()
                .toList();
    }

    /** The extension that has a function of this name. */
    static Optional<FileExtension> withFunction(String name) {
        return EXTENSIONS.stream()
                .filter(extension -> extension.isFunction(name))
                .findFirst();
    }

    /** Whether the kind comes with the engine. */
    static boolean isOwn(StepKind kind) {
        return OWN_WITH_RUN.stream().anyMatch(own -> own.getClass() == kind.getClass());
    }

    /** Mobula's own kinds have none, so that their runs continue after an upgrade. */
    static long codeHash(StepKind kind) {
        if (isOwn(kind) || kind.getClass().getPackageName().equals("io.mobula.s3")) return 0;
        try {
            Method run = kind.getClass().getMethod("run", StepValues.class);
            var code = new BodyCode(
                    run.getDeclaringClass().getName().replace('.', '/'),
                    run.getName(),
                    MethodType.methodType(run.getReturnType(), StepValues.class).descriptorString(),
                    MethodHandleInfo.REF_invokeVirtual);
            return CodeHash.of(Body.of(code, new Object[0], kind.getClass().getClassLoader()));
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
