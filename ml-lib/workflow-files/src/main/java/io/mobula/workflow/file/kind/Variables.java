package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.yaml.YamlNode;
import java.util.Map;
import java.util.TreeMap;

/** The keys {@code env} and {@code secrets} of the steps that run a process. */
public final class Variables {
    public static final StepSetting ENV =
            StepSetting.of("env", TEXT, "Environment variables.").map().optional();
    public static final StepSetting SECRETS = StepSetting.of(
                    "secrets", TEXT, "The name of a stored secret for each variable.")
            .map()
            .example("{TOKEN: shop-token}")
            .optional();

    private Variables() {}

    public static Map<String, Expression> environment(StepSource step) {
        var environment = new TreeMap<String, Expression>();
        step.problems()
                .eachField(
                        step.node(),
                        "env",
                        field ->
                                environment.put(name(field.key()), step.values().text(field.value())));
        return environment;
    }

    /** The name of the secret for each variable. */
    public static Map<String, String> secrets(YamlNode owner, ValueReader values) {
        return values.secrets(owner, Variables::name);
    }

    private static String name(YamlNode key) {
        if (key.text().matches("[A-Za-z_]\\w*")) return key.text();
        throw key.mistake(quote(key.text()) + " cannot be the name of a variable. Use letters, digits and '_'");
    }
}
