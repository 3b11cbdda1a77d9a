package io.mobula.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Reads the settings of each source, reports unknown settings, and merges the sources. Every value keeps its origin for messages. */
final class SourceMerger {
    private static final List<String> PROFILES = List.of("laptop", "lan");
    private static final String PROFILE_KEY = "profile";

    private final Problems problems;
    private final Config reference = resource("reference.conf");
    private final KnownSettings keys = new KnownSettings(reference);

    SourceMerger(Problems problems) {
        this.problems = problems;
    }

    Config merged(ConfigSources sources) {
        Config top = overrides(sources.overrides())
                .withFallback(systemProperties(sources.systemProperties()))
                .withFallback(environment(sources.environment()))
                .withFallback(sources.file().map(this::file).orElse(ConfigFactory.empty()));
        try {
            top = top.resolve();
        } catch (ConfigException unresolved) {
            problems.add("the given settings", "cannot be combined", unresolved);
            top = ConfigFactory.empty();
        }
        Config checked = withoutUnknown(top);
        return checked.withFallback(profile(checked)).withFallback(reference);
    }

    private Config profile(Config checked) {
        Config chosen = checked.withFallback(reference);
        ConfigValue value = chosen.getValue(PROFILE_KEY);
        String name = String.valueOf(value.unwrapped()).strip().toLowerCase(Locale.ROOT);
        if (!PROFILES.contains(name)) {
            problems.add(
                    value, PROFILE_KEY, "is \"" + name + "\", which is not a profile. Choose one of " + PROFILES + ".");
            name = PROFILES.getFirst(); // avoids follow-up problems
        }
        return resource("profiles/" + name + ".conf");
    }

    private Config file(Path path) {
        return rooted(new SettingsFile(problems).read(path));
    }

    private Config overrides(List<String> pairs) {
        Config layer = ConfigFactory.empty();
        for (String pair : pairs) {
            String origin = "--set " + pair;
            int equals = pair.indexOf('=');
            if (equals < 1) {
                problems.add(origin, "this option", "has no '='. Write --set key=value.");
                continue;
            }
            layer = one(unrooted(pair.substring(0, equals).strip()), pair.substring(equals + 1), origin)
                    .withFallback(layer);
        }
        return layer;
    }

    private Config systemProperties(Map<String, String> properties) {
        Config layer = ConfigFactory.empty();
        for (Map.Entry<String, String> entry : new TreeMap<>(properties).entrySet()) {
            String origin = "-D" + entry.getKey() + "=" + entry.getValue();
            layer = one(unrooted(entry.getKey()), entry.getValue(), origin).withFallback(layer);
        }
        return layer;
    }

    private Config environment(Map<String, String> environment) {
        Config layer = ConfigFactory.empty();
        Map<String, String> settings = keys.byVariable();
        for (ConfigProblem slip : MisspeltVariables.find(environment, settings.keySet()))
            problems.add(slip.where(), slip.key(), slip.what());
        for (Map.Entry<String, String> entry : settings.entrySet()) {
            String variable = MisspeltVariables.PREFIX + entry.getKey();
            String value = environment.get(variable);
            if (value != null)
                layer = one(entry.getValue(), value, "the variable " + variable).withFallback(layer);
        }
        return layer;
    }

    /** Reads a value that does not come from a file. A list is parsed as HOCON; everything else is plain text, so that paths and addresses need no quotes. */
    private Config one(String key, String text, String origin) {
        try {
            String path = ConfigUtil.joinPath(ConfigUtil.splitPath(key));
            ConfigValue value = text.startsWith("[")
                    ? ConfigFactory.parseString("v=" + text).getValue("v").withOrigin(Origins.named(origin))
                    : ConfigValueFactory.fromAnyRef(text, origin);
            return ConfigFactory.empty().withValue(path, value);
        } catch (ConfigException unreadable) {
            problems.add(origin, key + " cannot be read", unreadable);
            return ConfigFactory.empty();
        }
    }

    /** Returns the section {@code mobula { … }} of a file, and reports everything outside of it. */
    private Config rooted(Config parsed) {
        for (Map.Entry<String, ConfigValue> entry : new TreeMap<>(parsed.root()).entrySet()) {
            if (entry.getKey().equals(KnownSettings.ROOT)) continue;
            problems.add(
                    entry.getValue(),
                    entry.getKey(),
                    "is outside of " + KnownSettings.ROOT + " { … }. Write " + KnownSettings.ROOT + "." + entry.getKey()
                            + ".");
        }
        ConfigValue root = parsed.root().get(KnownSettings.ROOT);
        if (root == null) return ConfigFactory.empty();
        if (root instanceof ConfigObject object) return object.toConfig();
        problems.add(root, KnownSettings.ROOT, "is not a section. Write " + KnownSettings.ROOT + " { … }.");
        return ConfigFactory.empty();
    }

    private Config withoutUnknown(Config layer) {
        Config[] known = {layer};
        KnownSettings.leaves(layer.root(), "", (key, value) -> {
            if (RetiredSettings.contains(key)) {
                RetiredSettings.objection(key, String.valueOf(value.unwrapped()))
                        .ifPresent(why -> problems.add(value, key, why));
                known[0] = known[0].withoutPath(key);
                return;
            }
            if (keys.exists(key)) {
                if (refused(key, value)) known[0] = known[0].withoutPath(key);
                return;
            }
            String hint = keys.nearest(key)
                    .map(near -> "Did you mean " + near + "?")
                    .orElse("docs/configuration.md lists every setting.");
            problems.add(value, key, "is not a setting. " + hint);
            known[0] = known[0].withoutPath(key);
        });
        return known[0];
    }

    /** Reports a value whose type no setting can have; returns whether it did. */
    private boolean refused(String key, ConfigValue value) {
        if (value.valueType() == ConfigValueType.NULL) {
            problems.add(value, key, "is null. Delete the line to use the default.");
            return true;
        }
        if (!keys.isSection(key) || value.valueType() == ConfigValueType.OBJECT) return false;
        problems.add(value, key, "is a section and cannot have a value. Write " + key + " { … }.");
        return true;
    }

    private static String unrooted(String key) {
        return key.startsWith(KnownSettings.ROOT + ".") ? key.substring(KnownSettings.ROOT.length() + 1) : key;
    }

    private static Config resource(String name) {
        URL url = Objects.requireNonNull(SourceMerger.class.getResource(name), name);
        return ConfigFactory.parseURL(url).getConfig(KnownSettings.ROOT);
    }
}
