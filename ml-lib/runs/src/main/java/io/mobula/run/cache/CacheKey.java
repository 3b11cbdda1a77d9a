package io.mobula.run.cache;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.UsedCode;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.KeyFacts;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The hash of all that may decide the result of one call of a body, at the time when the key was made. */
public final class CacheKey {
    /**
     * One call of a body.
     *
     * @param arguments its captured values and its inputs
     * @param files the files and folders that its step declares
     */
    public record Call(BodyCode body, List<Value> arguments, List<String> files) {}

    private final Call call;
    private final Values values;
    private final Contents contents = new Contents();
    private final HashInput hash = new HashInput();
    private final ReachedProgram program;
    private final UsedCode code;
    private final String files;
    private final List<String> arguments = new ArrayList<>();
    private final Map<String, String> properties = new TreeMap<>();
    private final String zone;
    private final String locale;

    /** Throws if a part of the key cannot be read. */
    public CacheKey(Call call, Values values, ArgumentDigests digests)
            throws IOException, ReflectiveOperationException {
        this.call = call;
        this.values = values;
        for (Value argument : call.arguments) arguments.add(digests.add(argument, values, contents));
        arguments.forEach(hash::text);
        program = ReachedProgram.of(call.body, contents, call.files, values);
        code = program.code();
        files = program.files().hash();
        zone = ZoneId.systemDefault().getId();
        locale = Locale.getDefault() + " " + Locale.getDefault(Locale.Category.FORMAT);
        program.addTo(hash);
        addSettings();
    }

    private void addSettings() {
        if (!code.properties().isEmpty())
            System.getProperties().forEach((name, value) -> properties.put(name.toString(), value.toString()));
        addNamed(code.variables(), System.getenv());
        hash.list(contents.variables, (out, name) -> out.text(name + "=" + System.getenv(name)));
        addNamed(code.properties(), properties);
        hash.number(Runtime.version().feature())
                .text(zone)
                .text(locale)
                .text(Charset.defaultCharset().name());
    }

    private void addNamed(List<String> names, Map<String, String> all) {
        if (names.contains(UsedCode.ANY)) hash.map(new TreeMap<>(all), HashInput::text);
        else hash.list(names, (out, name) -> out.optional(Optional.ofNullable(all.get(name)), HashInput::text));
    }

    /** Names the parts of this key. A hit does not need them. */
    public void addTo(KeyFacts facts, String nameOfCode) {
        program.addTo(facts, nameOfCode);
        facts.addEach("its Python project", path -> "the file " + path, contents.projectFiles);
        var variables = new ArrayList<>(code.variables());
        variables.addAll(contents.variables);
        facts.addEach(
                "an environment variable",
                name -> "the environment variable " + name,
                chosen(variables, System.getenv()));
        facts.addEach(
                "a system property", name -> "the system property " + name, chosen(code.properties(), properties));
        facts.add("the version of Java", Integer.toString(Runtime.version().feature()));
        facts.add("the time zone, locale or charset", zone + " " + locale + " " + Charset.defaultCharset());
        facts.add(KeyFacts.VALUES, arguments.toString());
        contents.orders.forEach(order -> facts.add(KeyFacts.ORDER, order));
    }

    private static Map<String, String> chosen(List<String> names, Map<String, String> all) {
        var chosen = new TreeMap<>(all);
        if (!names.contains(UsedCode.ANY)) chosen.keySet().retainAll(Set.copyOf(names));
        return chosen;
    }

    /** The hashes under which a result may be stored: without the order of sets and maps, and with it if there are any. */
    public List<String> hashes() {
        String plain = hash.sha256();
        if (contents.orders.isEmpty()) return List.of(plain);
        return List.of(
                plain,
                new HashInput()
                        .text(plain)
                        .list(contents.orders, HashInput::text)
                        .sha256());
    }

    /** The one of the {@link #hashes} under which to store the result. */
    public String hashFor(StepCache.Entry result) {
        List<String> hashes = hashes();
        boolean needsOrder = hashes.size() > 1
                && ((code.mayWalk() && !result.artifacts().isEmpty())
                        || Orders.mayShowIn(result.value(), code.mayWalk(), values));
        return needsOrder ? hashes.getLast() : hashes.getFirst();
    }

    /** The part of the key that covers declared files, resources and libraries. */
    public String filesHash() {
        return files;
    }

    /** Whether the files in the key are still as they were. If not, it is unknown which version the body has read. */
    public boolean hasSameFiles() {
        try {
            return ProgramFiles.read(code, contents.extentWith(code), call.files, values)
                    .hash()
                    .equals(files);
        } catch (IOException | UncheckedIOException gone) {
            return false;
        }
    }

    /** The limits of this key, each as the rest of a sentence about its step. */
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        program.statics().forEach((field, value) -> {
            if (value.isLocal())
                warnings.add("reuses results only within one process, because the static field " + field.holder() + "."
                        + field.name()
                        + " holds a lambda or an object that cannot be compared. Make the field final and"
                        + " its contents unmodifiable, or keep the data in it instead of a function");
        });
        return warnings;
    }
}
