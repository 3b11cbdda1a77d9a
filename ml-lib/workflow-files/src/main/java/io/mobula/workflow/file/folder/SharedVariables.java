package io.mobula.workflow.file.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.Spelling;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The variables that a workflow file gets from the manifests of its folder and of the folders above it.
 *
 * @param values by their names, for the chosen environment
 * @param hasEnvironments whether a manifest names an environment
 */
public record SharedVariables(Map<String, YamlNode> values, boolean hasEnvironments) {
    public static final SharedVariables NONE = new SharedVariables(Map.of(), false);
    private static final String VARS = "vars";
    private static final String ENVIRONMENTS = "environments";
    static final List<String> KEYS = List.of(VARS, ENVIRONMENTS);
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    /**
     * Throws {@link Mistake} if a manifest is wrong, or if the manifests have environments and none of them is chosen.
     * Otherwise a forgotten option would replace the values of production.
     */
    public static SharedVariables above(Path file, Optional<String> environment) {
        var values = new TreeMap<String, YamlNode>();
        var ofEnvironment = new TreeMap<String, YamlNode>();
        var environments = new TreeMap<String, YamlNode>();
        for (YamlNode manifest : manifests(file)) {
            for (YamlNode.Field variable : fields(manifest, VARS))
                values.put(ValueReader.name(variable.key()), constant(variable.value()));
            Map<String, YamlNode> own = Map.of();
            for (YamlNode.Field one : fields(manifest, ENVIRONMENTS)) {
                environments.put(one.key().text(), one.key());
                Map<String, YamlNode> differing = differing(one.value(), values);
                if (environment.equals(Optional.of(one.key().text()))) own = differing;
            }
            for (YamlNode.Field variable : fields(manifest, VARS)) {
                YamlNode hidden = ofEnvironment.get(variable.key().text());
                if (hidden != null && !own.containsKey(variable.key().text()))
                    throw variable.key()
                            .mistake(
                                    "this default would hide the value that %s has for the environment %s. Give a value for that environment here too"
                                            .formatted(
                                                    hidden.place().file(), Mistake.quote(environment.orElseThrow())));
            }
            ofEnvironment.putAll(own);
        }
        if (!environments.isEmpty()
                && environment.filter(environments::containsKey).isEmpty())
            throw environments.firstEntry().getValue().mistake(wrongChoice(environment, environments.keySet()));
        values.putAll(ofEnvironment);
        return new SharedVariables(values, !environments.isEmpty());
    }

    /** The words for a command that lacks {@code --env}. They fit the environments of a catalog too. */
    public static String noChoice(Collection<String> known) {
        return "no environment is chosen. Add --env with one of: " + String.join(", ", known)
                + ". An empty environment, such as \"dev: {}\", has the defaults";
    }

    private static String wrongChoice(Optional<String> environment, Set<String> known) {
        if (environment.isEmpty()) return noChoice(known);
        return "the manifest has no environment " + Mistake.quote(environment.get()) + ". "
                + Spelling.advice(environment.get(), known, ENVIRONMENTS);
    }

    /** The outermost comes first. Files without variables are not parsed, because they may belong to another tool. */
    private static List<YamlNode> manifests(Path file) {
        var found = new ArrayList<YamlNode>();
        for (Path folder : Places.upToRoot(file.toAbsolutePath().normalize().resolveSibling(""))
                .reversed()) {
            Path manifest = folder.resolve(Manifest.FILE);
            try {
                if (Files.isRegularFile(manifest) && !Collections.disjoint(KEYS, FileKind.keys(manifest)))
                    Manifest.parse(folder).ifPresent(found::add);
            } catch (IOException failure) {
                throw Manifest.unreadable(manifest, failure);
            }
        }
        return found;
    }

    /** An environment cannot add a name, so that a misspelled one does not leave the default in use. */
    private static Map<String, YamlNode> differing(YamlNode environment, Map<String, YamlNode> defaults) {
        environment.allow(List.of(VARS));
        var values = new TreeMap<String, YamlNode>();
        for (YamlNode.Field variable : fields(environment, VARS)) {
            String name = variable.key().text();
            if (!defaults.containsKey(name))
                throw variable.key()
                        .mistake("the variable " + Mistake.quote(name) + " has no default under \"vars\". "
                                + Spelling.advice(name, defaults.keySet(), "variables"));
            values.put(name, constant(variable.value()));
        }
        return values;
    }

    private static List<YamlNode.Field> fields(YamlNode mapping, String key) {
        return mapping.find(key).map(YamlNode::fields).orElse(List.of());
    }

    private static YamlNode constant(YamlNode value) {
        if (inOneLine(value).replace("$${{", "").contains("${{"))
            throw value.mistake("a manifest has no expressions. Combine values in the \"vars\" of a workflow file");
        return value;
    }

    /** The variables that {@link #store} has given to a workflow. */
    public static SharedVariables stored(Map<String, byte[]> stored) {
        var values = new TreeMap<String, YamlNode>();
        stored.forEach((name, value) -> values.put(name, YamlParser.parse(Manifest.FILE, value)));
        return new SharedVariables(values, false);
    }

    /** Adds only the variables that a workflow reads. A change of the others then makes no new version. */
    public void store(Set<String> usedNames, Map<String, byte[]> stored) {
        values.forEach((name, value) -> {
            if (usedNames.contains("vars." + name))
                stored.put(name, inOneLine(value).getBytes(UTF_8));
        });
    }

    /** YAML that gives the same value. Numbers keep their spelling. */
    private static String inOneLine(YamlNode value) {
        if (value.isMapping())
            return value.fields().stream()
                    .map(field -> quoted(field.key()) + ": " + inOneLine(field.value()))
                    .collect(Collectors.joining(", ", "{", "}"));
        if (!value.isSingle())
            return value.items().stream().map(SharedVariables::inOneLine).collect(Collectors.joining(", ", "[", "]"));
        return switch (value.typed()) {
            case null -> "null";
            case String _ -> quoted(value);
            default -> value.text();
        };
    }

    /** YAML needs more characters escaped than JSON does. */
    private static String quoted(YamlNode text) {
        return UNPRINTABLE
                .matcher(Data.json(text.text()))
                .replaceAll(found -> "\\\\U%08x".formatted(found.group().codePointAt(0)));
    }
}
